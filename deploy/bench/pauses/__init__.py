"""The cases of deploy/bench/steady."""
