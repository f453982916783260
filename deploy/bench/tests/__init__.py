"""These tests need no cluster. Run them in deploy/bench with `python3 -m unittest`."""
