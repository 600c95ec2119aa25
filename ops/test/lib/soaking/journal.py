"""The file of samples: one line of JSON for each step of a client or measurement, with its values or its error."""

import json
import threading
import time

from soaking.account import Defect


class Journal:
    def __init__(self, file):
        self.file = file
        self.began = time.monotonic()
        self.lock = threading.Lock()

    def record(self, action):
        """Calls a method, and adds its outcome. No error ends the run: the verdict judges them all."""
        line = {"actor": type(action.__self__).__name__, "action": action.__name__}
        line["second"] = round(time.monotonic() - self.began)
        try:
            line["values"] = action() or {}
        except Exception as error:
            line |= {"error": repr(error), "is_defect": isinstance(error, Defect)}
            print(f"{line['second']} s, {line['actor']}: {error}")
        with self.lock, open(self.file, "a") as file:
            print(json.dumps(line), file=file)

    def repeat(self, actor, seconds, is_over):
        """Records a step every `seconds`, until the event `is_over` is set. A slow step delays the next ones."""
        due = time.monotonic()
        while not is_over.wait(due - time.monotonic()):
            due = time.monotonic() + seconds
            self.record(actor.step)
