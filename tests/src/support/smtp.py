"""The mail server of `smtp.rs`: aiosmtpd with STARTTLS and sign-in, and an OAuth token endpoint.

It prints its two ports, answers each line of its input with `done`, and ends with its input.
"""

import asyncio
import base64
import email
import email.policy
import http.server
import json
import re
import socket
import ssl
import sys
import threading
import urllib.parse

from aiosmtpd.smtp import SMTP, AuthResult

USER, PASSWORD, TOKEN = "panels@anytown.example", "a s3cret&word", "an-access-token"


class Handler:
    hangs = False
    is_busy = True
    refusal = None
    refused = ""

    async def auth_XOAUTH2(self, server, args):
        wanted = f"user={USER}\1auth=Bearer {TOKEN}\1\1".encode()
        return AuthResult(success=base64.b64decode(args[1]) == wanted, handled=False)

    async def handle_RCPT(self, server, session, envelope, address, options):
        if self.refusal and re.match(self.refused, address):
            return self.refusal
        if address.startswith("refused"):
            return f"550 5.1.1 <{address}> is not known"
        if address.startswith("busy") and self.is_busy:
            return f"451 4.2.2 the mailbox of <{address}> is full"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.default)
        parts = {
            part.get_content_type(): part.get_content().replace("\r\n", "\n")
            for part in message.walk()
            if not part.is_multipart()
        }
        received = {
            "to": envelope.rcpt_tos,
            "message_id": message["message-id"],
            "subject": message["subject"],
            "body": parts["text/plain"],
            "calendar": parts.get("text/calendar"),
            "raw": envelope.content.decode(),
        }
        with open("received.jsonl", "a") as file:
            file.write(json.dumps(received) + "\n")
        if self.hangs:
            await asyncio.Event().wait()
        return "250 OK"


def check_password(server, session, envelope, mechanism, given):
    is_right = (given.login, given.password) == (USER.encode(), PASSWORD.encode())
    return AuthResult(success=is_right, handled=False)


class Tokens(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        form = self.rfile.read(int(self.headers["content-length"])).decode()
        is_right = dict(urllib.parse.parse_qsl(form)) == {
            "grant_type": "client_credentials",
            "client_id": "panels",
            "client_secret": PASSWORD,
            "scope": "https://outlook.office365.com/.default",
        }
        self.send_response(200 if is_right else 401)
        self.end_headers()
        answer = {"access_token": TOKEN} if is_right else {"error": "invalid_client"}
        self.wfile.write(json.dumps(answer).encode())


def bound(port):
    """Keeps the port. Until the socket listens, connections are refused."""
    kept = socket.socket()
    kept.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    kept.bind(("127.0.0.1", port))
    return kept


async def main():
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    tls.load_cert_chain("server.pem")
    handler, loop = Handler(), asyncio.get_running_loop()

    def session():
        strict = {"require_starttls": True, "auth_required": True, "authenticator": check_password}
        return SMTP(handler, hostname="mail.example", tls_context=tls, **strict)

    tokens = http.server.HTTPServer(("127.0.0.1", 0), Tokens)
    threading.Thread(target=tokens.serve_forever, daemon=True).start()
    kept = bound(0)
    port = kept.getsockname()[1]
    server = await loop.create_server(session, sock=kept)
    print(port, tokens.server_port, flush=True)
    while command := (await asyncio.to_thread(sys.stdin.readline)).strip():
        if command == "stop":
            server.close()
            kept = bound(port)
        elif command == "restart":
            server = await loop.create_server(session, sock=kept)
        elif command == "hang":
            handler.hangs = True
        elif command == "recover":
            handler.hangs = handler.is_busy = False
            handler.refusal = None
        else:
            handler.refused, handler.refusal = command.split("|")
        print("done", flush=True)


asyncio.run(main())
