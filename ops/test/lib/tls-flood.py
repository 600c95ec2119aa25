"""Floods an HTTPS port on loopback from one address, while another must get answers. Usage: tls-flood.py PORT"""
import contextlib
import resource
import socket
import ssl
import sys
import time

SERVER = ("127.0.0.1", int(sys.argv[1]))
CONNECTIONS = 6000
CONTEXT = ssl.create_default_context()


def client_hello():
    sent = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        CONTEXT.wrap_bio(ssl.MemoryBIO(), sent, server_hostname="localhost").do_handshake()
    return sent.read()


def largest_unfinished_hello():
    """Two full records of a message of 32 KiB, which is Java's limit, and most of a third record."""
    record = b"\x16\x03\x03\x40\x00"
    return record + b"\x01\x00\x80\x00" + bytes(16380) + record + bytes(16384) + record + bytes(16000)


def expect(status, request):
    """Returns the seconds until the answer."""
    begin = time.monotonic()
    with CONTEXT.wrap_socket(socket.create_connection(SERVER, 60), server_hostname="localhost") as client:
        client.sendall(request)
        answer = client.recv(100)
    assert answer.startswith(b"HTTP/1.1 %d" % status), answer
    return time.monotonic() - begin


def flood(name, payload):
    slowest = 0
    with contextlib.ExitStack() as sockets:
        for count in range(1, CONNECTIONS + 1):
            with contextlib.suppress(ConnectionError):
                sockets.enter_context(socket.create_connection(SERVER, 60, ("127.0.0.2", 0))).sendall(payload)
            if count % 500 == 0:
                slowest = max(slowest, expect(200, b"GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n"))
    print(f"{CONNECTIONS} {name}: the slowest answer to another address took {slowest:.2f} s")


resource.setrlimit(resource.RLIMIT_NOFILE, (CONNECTIONS + 100, CONNECTIONS + 100))
expect(431, b"GET / HTTP/1.1\r\nHost: localhost\r\n" + b"a: b\r\n" * 2000 + b"\r\n")
expect(400, b"PUT /api/drive/chunk HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nab\r\n0\r\n\r\n")
flood("silent connections", b"")
flood("unfinished hellos", largest_unfinished_hello())
flood("abandoned handshakes", client_hello())
