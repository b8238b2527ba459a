"""The stand-in for a mail server."""

import contextlib
import email
import email.policy
import socket
import socketserver
import ssl


class Relay(socketserver.ThreadingTCPServer):
    """Stands in for a mail server with STARTTLS, and keeps each message."""

    daemon_threads = True

    def __init__(self, tls: ssl.SSLContext) -> None:
        super().__init__(("127.0.0.1", 0), RelaySession)
        self.tls = tls
        self.messages: list[bytes] = []

    def texts(self, address: str) -> list[str]:
        """The text of each message to this address."""
        messages = [email.message_from_bytes(it, policy=email.policy.default) for it in self.messages]
        return [str(it.get_content()) for it in messages if it["To"] == address]

    def invited(self) -> set[str]:
        """The addresses that got a message with a calendar entry."""
        messages = [email.message_from_bytes(it, policy=email.policy.default) for it in self.messages]
        invitations = [it for it in messages if any(part.get_content_type() == "text/calendar" for part in it.walk())]
        return {to.addr_spec for it in invitations for to in it["To"].addresses}


class RelaySession(socketserver.BaseRequestHandler):
    server: Relay

    def handle(self) -> None:
        # The server may be stopped in the middle of a session.
        with contextlib.suppress(OSError):
            self.request.sendall(b"220 relay\r\n")
            if self.converse(self.request):
                with self.server.tls.wrap_socket(self.request, server_side=True) as encrypted:
                    self.converse(encrypted)

    def converse(self, connection: socket.socket) -> bool:
        """Answers commands; returns whether the client goes on with TLS."""
        replies = {b"EHLO": b"250-relay\r\n250 STARTTLS", b"STAR": b"220 ready", b"QUIT": b"221 bye"}
        with connection.makefile("rb") as lines:
            for line in lines:
                command = line[:4].upper()
                if command == b"DATA":
                    connection.sendall(b"354 go on\r\n")
                    message = b""
                    while (line := lines.readline()) not in (b".\r\n", b""):
                        message += line.removeprefix(b".")
                    self.server.messages.append(message)
                connection.sendall(replies.get(command, b"250 ok") + b"\r\n")
                if command == b"STAR":
                    return True
        return False
