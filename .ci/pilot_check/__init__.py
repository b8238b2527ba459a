"""The parts of .ci/pilot."""
