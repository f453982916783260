"""The modules find the Java sources, the result files and the repository from the folder of the commands."""
import os

BENCH = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
