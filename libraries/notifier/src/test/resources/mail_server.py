"""A mail server on loopback that demands STARTTLS and a logon, and prints each mail as a line of JSON.

Usage: mail_server.py PORT CERTIFICATE KEY

The start of a recipient's address says how it is treated: "gone" gets 550, "closing" 421, "busy" 451 twice, and a
mail for "slow" is answered once a line comes on standard input. The server ends with its standard input.
"""
import asyncio
import base64
import collections
import email
import email.policy
import json
import logging
import ssl
import sys
import threading

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult


class Handler:
    def __init__(self):
        self.attempts = collections.Counter()
        self.released = threading.Event()

    async def auth_XOAUTH2(self, server, arguments):
        return AuthResult(success=base64.b64decode(arguments[1]) == b"user=gavel\1auth=Bearer good\1\1", handled=False)

    async def handle_RCPT(self, server, session, envelope, address, options):
        self.attempts[address] += 1
        if address.startswith("gone") and not self.released.is_set():
            return "550 5.1.1 no such user"
        if address.startswith("closing"):
            return "421 4.7.0 closing"
        if address.startswith("busy") and self.attempts[address] <= 2:
            return "451 4.3.0 try again later"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        if envelope.rcpt_tos[0].startswith("slow"):
            print(json.dumps({"waits": envelope.rcpt_tos}), flush=True)
            await asyncio.to_thread(self.released.wait)
        mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
        print(json.dumps({
            "to": envelope.rcpt_tos,
            "ehlo": session.host_name,
            "headers": {name: str(value) for name, value in mail.items()},
            "text": mail.get_content(),
            "defects": [str(defect) for defect in mail.defects],
        }), flush=True)
        return "250 OK"


def log_on(server, session, envelope, mechanism, credentials):
    return AuthResult(success=credentials == (b"gavel", b"secret"), handled=False)


def main():
    logging.disable(logging.WARNING)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(sys.argv[2], sys.argv[3])
    handler = Handler()
    controller = Controller(handler, hostname="127.0.0.1", port=int(sys.argv[1]), server_hostname="localhost",
                            tls_context=tls, require_starttls=True, auth_required=True, authenticator=log_on,
                            ready_timeout=60)
    controller.start()
    print("{}", flush=True)
    for _ in sys.stdin:
        handler.released.set()
    handler.released.set()
    controller.stop()


main()
