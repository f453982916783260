"""These modules measure how cost grows with data, partitions and nodes, for `growth` and `scale`."""
