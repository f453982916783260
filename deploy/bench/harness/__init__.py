"""These modules run a command, load a cluster, and measure it."""
