"""Decides whether the history of one path is linearizable (Herlihy and Wing, 1990).

A path is a register that starts empty (None). The search looks for an order of the operations that agrees with real
time and with every answer. An operation with an unknown outcome takes effect at any time after it began, or never.
"""

import collections
import math

ANY = "any"  # the condition of an unconditional operation
PRESENT = "present"
KEEP = "keep"  # the effect of an operation that changes nothing
UNSEEN = "unseen"  # stands for all values that no condition names; nothing tells them apart
UNKNOWN = math.inf  # the end of an operation with an unknown outcome

# The operation finds `condition` in the register (or, if not `holds`, anything else), and leaves `effect` there.
Operation = collections.namedtuple("Operation", "began ended condition holds effect note", defaults=[""])


def read(began, ended, value):
    return Operation(began, ended, value, True, KEEP)


def write(began, ended, value, condition=ANY):
    """A deletion writes None."""
    return Operation(began, ended, condition, True, value)


def refusal(began, ended, condition):
    return Operation(began, ended, condition, False, KEEP)


def _applies(operation, value):
    found = operation.condition in (ANY, value) or operation.condition == PRESENT and value is not None
    return found == operation.holds


def first_unexplained(history):
    """Returns None if the history is linearizable; else an operation that even the longest valid order lacks.

    A state is the set of answered operations that are ordered, the value, and the set of unknown operations that have
    taken effect. States with fewer of the latter come first, and make those with more of them needless.
    """
    named = {operation.condition for operation in history} | {None, KEEP}
    history = sorted(
        (each if each.effect in named else each._replace(effect=UNSEEN) for each in history),
        key=lambda operation: operation.began,
    )
    answered = [operation for operation in history if operation.ended != UNKNOWN]
    unknown = [operation for operation in history if operation.ended == UNKNOWN]
    seen = collections.defaultdict(list)
    best = 0
    states = collections.deque([(0, None, 0)])
    while states:
        done, value, used = states.popleft()
        if any(earlier & ~used == 0 for earlier in seen[done, value]):
            continue
        seen[done, value].append(used)
        candidates, deadline = _candidates(answered, done)
        if not candidates:
            return None
        best = max(best, done, key=int.bit_count)
        for index in candidates:
            operation = answered[index]
            if _applies(operation, value):
                states.appendleft((done | 1 << index, value if operation.effect == KEEP else operation.effect, used))
        earliest_of_alike = {}
        for index, operation in enumerate(unknown):
            if operation.began <= deadline and not used >> index & 1 and _applies(operation, value):
                earliest_of_alike.setdefault((operation.condition, operation.effect), index)
        states.extend((done, effect, used | 1 << index) for (_, effect), index in earliest_of_alike.items())
    return min((answered[index] for index in _candidates(answered, best)[0]), key=lambda operation: operation.ended)


def _candidates(answered, done):
    """Returns the operations that may come next, and the time by which the next one must have begun."""
    candidates, deadline = [], math.inf
    first_open = (~done & done + 1).bit_length() - 1
    for index in range(first_open, len(answered)):
        if answered[index].began > deadline:
            break
        if not done >> index & 1:
            candidates.append(index)
            deadline = min(deadline, answered[index].ended)
    return candidates, deadline


VALID = {
    "a read during a write sees either value": [write(0, 1, "a"), write(2, 9, "b"), read(3, 4, "a"), read(5, 6, "b")],
    "an unknown write never happens": [write(0, 1, "a"), write(2, UNKNOWN, "b"), read(3, 4, "a")],
    "an unknown write happens late": [write(0, UNKNOWN, "a"), write(1, 2, "b"), read(3, 4, "b"), read(5, 6, "a")],
    "an unknown write explains a refusal": [write(0, 1, "a"), write(2, UNKNOWN, "b"), refusal(3, 4, "a")],
    "one of two racers wins": [write(0, 3, "a", None), refusal(1, 2, None), read(4, 5, "a")],
}
INVALID = {
    "a stale read": [write(0, 1, "a"), write(2, 3, "b"), read(4, 5, "a")],
    "a lost write": [write(0, 1, "a"), read(2, 3, None)],
    "a lost deletion": [write(0, 1, "a"), write(2, 3, None), read(4, 5, "a")],
    "a value that was read and then undone": [
        write(0, 1, "a"),
        write(2, UNKNOWN, "b"),
        read(3, 4, "b"),
        read(5, 6, "a"),
    ],
    "an unknown write that happens twice": [
        write(0, UNKNOWN, "a"),
        read(1, 2, "a"),
        write(3, 4, "b"),
        read(5, 6, "a"),
    ],
    "a read from the future": [read(0, 1, "a"), write(2, UNKNOWN, "a")],
    "two racers that both win": [write(0, 1, "a"), write(2, 5, "b", "a"), write(3, 4, "c", "a")],
    "a refusal without a reason": [write(0, 1, "a"), refusal(2, 3, "a")],
    "a deletion that finds a deleted file": [write(0, 1, "a"), write(2, 3, None), write(4, 5, None, PRESENT)],
}


def check_examples():
    """Raises AssertionError unless the search judges all examples correctly."""
    for name, history in VALID.items():
        assert first_unexplained(history) is None, "rejected: " + name
    for name, history in INVALID.items():
        assert first_unexplained(history) is not None, "accepted: " + name
