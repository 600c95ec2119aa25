"""The parts of ops/test/upgrade-from-rc1."""
