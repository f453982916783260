"""These modules define the rows of `run`, judge their runs, and write the tables and the chart."""
