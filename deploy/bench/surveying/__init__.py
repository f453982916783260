"""The operations that `survey` times, and its table."""
