"""The two embedded PostgreSQL servers of a machine, as their superuser."""

import contextlib

import psycopg2

FOLDERS = {"node": ".", "directory": "directory"}  # in a node's data folder
PORT_LINE = 3  # of postmaster.pid
SECONDS = 30


def data_folder(machine, server):
    return machine.data / FOLDERS[server] / machine.directory_data.name


@contextlib.contextmanager
def connect(machine, server):
    """Yields a function that commits a statement, and returns its rows, or else their number."""
    folder = data_folder(machine, server)
    lines = (folder.parent / "database.passwords").read_text().splitlines()
    connection = psycopg2.connect(
        host="127.0.0.1",
        port=(folder / "postmaster.pid").read_text().splitlines()[PORT_LINE],
        dbname="apidrive",
        user="postgres",
        password=next(line.split("=")[1] for line in lines if line.startswith("postgres=")),
        connect_timeout=SECONDS,
        options=f"-c statement_timeout={SECONDS}s",
    )
    connection.autocommit = True

    def run(statement):
        with connection.cursor() as cursor:
            cursor.execute(statement)
            return cursor.fetchall() if cursor.description else cursor.rowcount

    with contextlib.closing(connection):
        yield run
