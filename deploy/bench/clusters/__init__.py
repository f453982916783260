"""These modules start, ask and stop Folkmoot and the systems that it is compared with."""
