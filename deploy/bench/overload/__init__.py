"""These modules take nodes past their documented limits, for `limits`."""
