"""The parts of ops/test/failures.

`kinds` says what a round does to the `cluster`, which consists of `machines` that `wires` connect. `rounds` runs one
round: `clients` keep the nodes busy meanwhile, and `linearizability` judges what they saw.
"""
