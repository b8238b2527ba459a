"""The parts of tests/bench/sweep, which measures the cost of every operation and command."""
