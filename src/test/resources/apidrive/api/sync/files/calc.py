"""Uses LibreOffice Calc as a person would. The argument is a folder for its profile.

Reads one command from each line, and answers with one line: what LibreOffice has asked or said, then the result.
Commands: new, open URL, get CELL, set CELL TEXT, save, save-as URL, close.
"""

import pathlib
import subprocess
import sys
import time
import uuid

import uno
import unohelper
from com.sun.star.beans import PropertyValue
from com.sun.star.connection import NoConnectException
from com.sun.star.task import XInteractionHandler

# PyUNO 7.4 sets the attribute "args" on each question, and by default fails to.
uno._uno_struct__setattr__ = Exception.__setattr__


class Dialogs(unohelper.Base, XInteractionHandler):
    """Notes each dialog. It opens a locked file read-only, and cancels everything else."""

    def __init__(self):
        self.shown = []

    def handle(self, request):
        question = request.getRequest()
        kind = type(question).__name__.split(".")[-1]
        self.shown.append(f"[{kind} {getattr(question, 'UserInfo', '')}]")
        wanted = "XInteractionApprove" if kind == "LockedDocumentRequest" else "XInteractionAbort"
        for answer in request.getContinuations():
            if any(known.typeName.endswith(wanted) for known in answer.getTypes()):
                answer.select()


def options(**values):
    return tuple(PropertyValue(Name=name, Value=value) for name, value in values.items())


def connect(office, pipe):
    local = uno.getComponentContext()
    resolver = local.ServiceManager.createInstanceWithContext("com.sun.star.bridge.UnoUrlResolver", local)
    for _ in range(1200):
        try:
            context = resolver.resolve(f"uno:pipe,name={pipe};urp;StarOffice.ComponentContext")
            return context.ServiceManager.createInstanceWithContext("com.sun.star.frame.Desktop", context)
        except NoConnectException:
            if office.poll() is not None:
                break
            time.sleep(0.25)
    raise TimeoutError("LibreOffice has not started")


class Calc:
    def __init__(self, desktop):
        self.desktop = desktop
        self.dialogs = Dialogs()
        self.book = None

    def run(self, command, *arguments):
        self.dialogs.shown.clear()
        try:
            result = getattr(self, command.replace("-", "_"))(*arguments) or "done"
        except uno.getClass("com.sun.star.uno.Exception") as error:
            result = "failed: " + " ".join(error.Message.split())
        return " ".join([*self.dialogs.shown, result])

    def new(self):
        return self.open("private:factory/scalc")

    def open(self, url):
        self.book = self.desktop.loadComponentFromURL(url, "_blank", 0, options(InteractionHandler=self.dialogs))
        if self.book is None:
            return "not opened"
        return "read-only" if self.book.isReadonly() else "writable"

    def get(self, cell):
        return self.book.Sheets[0].getCellRangeByName(cell).String

    def set(self, cell, text):
        self.book.Sheets[0].getCellRangeByName(cell).String = text

    def save(self):
        self.book.storeSelf(options(InteractionHandler=self.dialogs))

    def save_as(self, url):
        self.book.storeAsURL(url, options(FilterName="Calc MS Excel 2007 XML"))

    def close(self):
        self.book.close(True)


def main():
    pipe = uuid.uuid4().hex
    office = subprocess.Popen(["soffice", "--headless", "--norestore", f"--accept=pipe,name={pipe};urp;",
                               "-env:UserInstallation=" + pathlib.Path(sys.argv[1]).as_uri()],
                              stdin=subprocess.DEVNULL, stdout=sys.stderr)
    calc = Calc(connect(office, pipe))
    try:
        print("started", flush=True)
        for line in sys.stdin:
            print(calc.run(*line.split()), flush=True)
    finally:
        calc.desktop.terminate()
        office.wait(60)


main()
