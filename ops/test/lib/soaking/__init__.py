"""The parts of ops/test/soak: clients, ageing of rows, samples, and the verdict."""
