"""These modules run real nodes under network faults, for `partitions`, `bulk`, `slowlink` and `soak`."""
