"""Waits for conditions."""

import time

POLL_SECONDS = 0.25


class Failed(Exception):
    """A round cannot go on."""


def wait_for(what, obstacle, seconds, poll_seconds=POLL_SECONDS):
    """Calls `obstacle` until it returns nothing; raises Failed with its last result after `seconds`."""
    deadline = time.monotonic() + seconds
    while found := obstacle():
        if time.monotonic() > deadline:
            raise Failed(f"waited {seconds} s for {what}: {found}")
        time.sleep(poll_seconds)
