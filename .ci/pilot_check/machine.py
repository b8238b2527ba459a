"""The stand-in for the reader's server."""

import contextlib
import datetime
import json
import os
import pathlib
import re
import shlex
import shutil
import socket
import ssl
import subprocess
import sys
import threading
import urllib.request
import zoneinfo
from typing import Any

from . import ssd
from .common import BACKUPS, CONFIG, DATA, EXPORT_SETTINGS, IDS, PROXY_PAGE, ROOT, TIMEOUT, VALID_DAYS, WATCHED, Fault, require, stop, wait_until
from .keys import bech32, openssl
from .provider import Provider
from .relay import Relay


class Machine:
    """The reader's server: a folder with its files, one shell, and the service."""

    def __init__(self, folder: pathlib.Path, programs: pathlib.Path, package: pathlib.Path | None, stack: contextlib.ExitStack) -> None:
        self.folder, self.package, self.stack = folder, package, stack
        self.units = package / "usr/lib/systemd/system" if package else ROOT / "api/package"
        self.home = folder / "home"
        self.home.mkdir()
        certificate, key = folder / "certificate.pem", folder / "key.pem"
        extensions = ["-addext", "subjectAltName=IP:127.0.0.1", "-addext", "basicConstraints=critical,CA:FALSE"]
        openssl("req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", str(VALID_DAYS), "-subj", "/CN=pilot", *extensions, "-keyout", key, "-out", certificate)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, key)
        self.provider, self.relay = Provider(tls, key), Relay(tls)
        for server in self.provider, self.relay:
            stack.enter_context(server)
            threading.Thread(target=server.serve_forever, args=[0.05], daemon=True).start()
            stack.callback(server.shutdown)

        self.port = self.reserve_port()
        self.public_host = f"127.0.0.1:{self.reserve_port()}"
        self.today = today = datetime.datetime.now(zoneinfo.ZoneInfo("Europe/London")).date()
        # A Wednesday on which the invitations are due, and the papers are not.
        self.sitting_day = today + datetime.timedelta(21 + (2 - today.weekday()) % 7)
        self.replacements = IDS | ssd.PLACEHOLDERS | {
            "https://login.microsoftonline.com": self.provider.address,
            "relay.example.org:25": f"127.0.0.1:{self.relay.server_address[1]}",
            "panels.example.org": self.public_host,
            "8080": str(self.port),
            "2027-01-04": str(today),
        }
        self.environment = {
            "PATH": f"{folder}/bin:{programs}:{os.environ['PATH']}",
            "HOME": str(self.home),
            "TZ": "Europe/London",
            "TMPDIR": str(folder),
            "SSL_CERT_FILE": str(certificate),
            "SSL_CERT_DIR": "",
            "CURL_CA_BUNDLE": str(certificate),
            # The alerts must not depend on this machine's own disk.
            "PERMANENCE_MIN_FREE_PERCENT": "1",
        }
        self.ssd = folder / "ssd.sqlite"
        ssd.create(self.ssd, today)
        self.written: set[str] = set()
        # The variables that move the service's clock.
        self.clock: dict[str, str] = {}
        self.service: subprocess.Popen[bytes] | None = None
        stack.callback(lambda: stop(self.service))
        self.shell = subprocess.Popen(
            ["bash", "-euo", "pipefail"],
            cwd=self.home,
            env=self.environment,
            stdin=subprocess.PIPE,
            text=True,
            start_new_session=True,
        )
        stack.callback(stop, self.shell)

    def reserve_port(self) -> int:
        """A free port that stays bound, so that the system gives it to no other test. The server can still listen on it."""
        kept = self.stack.enter_context(socket.socket())
        kept.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        kept.bind(("127.0.0.1", 0))
        return int(kept.getsockname()[1])

    def path(self, absolute: str) -> pathlib.Path:
        return self.folder / absolute.lstrip("/")

    def adapt(self, text: str) -> str:
        """Replaces what a reader replaces. The path of every file leads into the folder, and an address without a stand-in is refused."""
        text = re.sub("|".join(map(re.escape, self.replacements)), lambda found: self.replacements[found[0]], text)
        ports = [self.port, self.provider.server_port, self.relay.server_address[1]]
        hosts = {f"127.0.0.1:{port}" for port in ports} | {self.public_host}
        for host in re.findall(r"\b(?:https?|smtps?)://([^/\s\"']+)", text):
            require(host in hosts, f"the test has no stand-in for {host}")
        absolute = r"(?<![^\s\"'=<>@(])/(?!dev/null\b|permanence\")(?=[a-z])"
        return re.sub(absolute, lambda _: f"{self.folder}/", text)

    def write(self, name: str, text: str) -> None:
        file = self.home / self.adapt(name)
        with file.open("a" if name in self.written else "w") as opened:
            opened.write(self.adapt(text))
        self.written.add(name)

    def run(self, commands: str) -> str:
        """Runs commands in the reader's shell, and returns their output."""
        output, errors, done = (self.folder / name for name in ["output", "errors", "done"])
        done.unlink(missing_ok=True)
        assert self.shell.stdin
        self.shell.stdin.write(f"{{\n{commands}\n}} </dev/null >'{output}' 2>'{errors}'\n: >'{done}'\n")
        self.shell.stdin.flush()
        wait_until(lambda: done.exists() or self.shell.poll() is not None, f"these commands do not end:\n{commands}")
        require(done.exists(), f"exit status {self.shell.returncode}\n{commands}\n{output.read_text()}{errors.read_text()}")
        return output.read_text()

    def imitate(self, command: str) -> None:
        """Has the effect of a command that cannot run here."""
        match shlex.split(command):
            case ["sudo", "apt", "update"] | ["sudo", "apt", "install", "./packages-microsoft-prod.deb"]:
                pass
            case ["curl", "-fsSLO", address] if address.endswith("/packages-microsoft-prod.deb"):
                pass
            case ["sudo", "apt", "install", "mssql-tools18"]:
                self.add_program("/bin/sqlcmd", f"exec '{sys.executable}' -IS '{ssd.__file__}' '{self.ssd}' \"$@\"")
            case ["sudo", "apt", "install", "./permanence_*_amd64.deb", *_]:
                self.install()
            case ["sudo", "systemctl", "enable", "--now", "permanence"] | ["sudo", "systemctl", "restart", "permanence"]:
                self.start()
            case ["sudo", "systemctl", "restart", "nginx"]:
                self.start_proxy()
            case ["sudo", "systemctl", "enable", "--now", "permanence-export.timer"]:
                require("OnCalendar=05:00" in (self.units / "permanence-export.timer").read_text(), "the export is not at 05:00")
            case ["sudo", "systemctl", "start", "permanence-backup"]:
                self.run(f"permanence-admin backup '{self.path(BACKUPS)}' --keep 7")
            case ["age-keygen", "-o", file]:
                private = openssl("genpkey", "-algorithm", "X25519", "-outform", "DER")
                public = openssl("pkey", "-inform", "DER", "-pubout", "-outform", "DER", given=private)
                (self.home / file).write_text(bech32("age-secret-key-", private[-32:]).upper() + "\n")
                self.replacements["PUBLIC_KEY"] = bech32("age", public[-32:])
            case _:
                raise Fault(f"the test cannot imitate `{command}`")

    def add_program(self, absolute: str, line: str) -> None:
        file = self.path(absolute)
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(f"#!/bin/sh\n{line}\n")
        file.chmod(0o755)

    def install(self) -> None:
        """Creates the folders of Debian and of the package, and stand-ins for `sudo`, `logger` and `permanence-admin`."""
        for folder in ["/bin", "/etc/cron.d", "/etc/permanence", "/srv", "/usr/local/sbin", "/usr/share/permanence", WATCHED, BACKUPS]:
            self.path(folder).mkdir(parents=True)
        settings = f"PERMANENCE_CONFIG='{self.path(CONFIG)}'"
        self.add_program("/bin/sudo", 'exec "$@"')
        self.add_program("/bin/logger", "exec cat")
        self.add_program("/bin/permanence-admin", f"cd '{self.path(DATA)}' && {settings} exec permanence \"$@\"")
        self.path(EXPORT_SETTINGS).touch(0o600)
        for name in "permanence-export", "permanence-import":
            script = ((self.package / "usr/bin" if self.package else ROOT / "api/package") / name).read_text()
            for path in WATCHED, EXPORT_SETTINGS:
                script = script.replace(path, str(self.path(path)))
            self.path(f"/bin/{name}").write_text(script)
            self.path(f"/bin/{name}").chmod(0o755)
        if self.package:
            for folder in ["usr/lib/permanence", "usr/share/permanence/front-end"]:
                shutil.copytree(self.package / folder, self.path(folder))
            return
        self.run(f"permanence plugin export '{self.path('/usr/lib/permanence')}'")
        built = subprocess.run([ROOT / "api/package/front-end"], capture_output=True, text=True)
        require(built.returncode == 0, f"the front end cannot be built:\n{built.stderr}")
        self.path("/usr/share/permanence/front-end").symlink_to(built.stdout.strip())

    def start(self) -> None:
        """Starts the service or restarts it, and waits until it is ready."""
        stop(self.service)
        with (self.folder / "server.log").open("ab") as log:
            self.service = service = subprocess.Popen(
                ["permanence-admin", "serve"],
                env=self.environment | self.clock,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )

        def is_ready() -> bool:
            require(service.poll() is None, "the server has ended")
            with contextlib.suppress(OSError):
                return bool(self.get(self.port, "/health/ready"))
            return False

        wait_until(is_ready, "the server does not become ready")

    def start_proxy(self) -> None:
        """Starts nginx with the configuration of the manual, as one process of this user."""
        [configuration] = re.findall(r"^```nginx\n(.*?)^```$", (ROOT / PROXY_PAGE).read_text(), re.M | re.S)
        for printed, here in {
            "listen 443": f"listen {self.public_host}",
            "127.0.0.1:8080": f"127.0.0.1:{self.port}",
            "https://login.microsoftonline.com": self.provider.address,
            "/etc/ssl/permanence": self.folder,
            "/var/log/nginx": self.folder,
            "/etc/permanence": self.path("/etc/permanence"),
            "/usr/share/permanence": self.path("/usr/share/permanence"),
            "http {": f"http {{ client_body_temp_path {self.folder}/nginx; proxy_temp_path {self.folder}/nginx;",
        }.items():
            require(printed in configuration, f"the nginx configuration in {PROXY_PAGE} lacks {printed}")
            configuration = configuration.replace(printed, str(here))
        file = self.folder / "nginx.conf"
        file.write_text(configuration)
        options = f"daemon off; master_process off; pid {self.folder}/nginx.pid;"
        proxy = subprocess.Popen(["/usr/sbin/nginx", "-c", file, "-e", self.folder / "nginx.log", "-g", options], start_new_session=True)
        self.stack.callback(stop, proxy)
        wait_until(lambda: (self.folder / "nginx.pid").exists() or proxy.poll() is not None, "nginx does not start")
        require(proxy.poll() is None, "nginx has ended")

    def go_to_sitting_day(self) -> None:
        """Moves the clocks of the service and of `date`. Production mode refuses `clock.fixed`, so libfaketime does it."""
        ahead = datetime.datetime.combine(self.sitting_day, datetime.time(12), datetime.UTC) - datetime.datetime.now(datetime.UTC)
        # The command knows where its library is.
        library = subprocess.run(["faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD"], capture_output=True, text=True, check=True)
        self.clock = {
            "LD_PRELOAD": library.stdout.strip(),
            "FAKETIME": f"+{int(ahead.total_seconds())}",
            "FAKETIME_DONT_FAKE_MONOTONIC": "1",
            "FAKETIME_DISABLE_SHM": "1",
            "NO_FAKE_STAT": "1",
        }
        self.add_program("/bin/date", f'exec /bin/date -d {self.sitting_day} "$@"')
        self.start()

    def run_export(self) -> tuple[int, str]:
        """Runs the command of the timer's service, without the variables of the reader's shell. Returns its exit status and its log."""
        [command] = re.findall(r"^ExecStart=/usr(/bin/.*)", (self.units / "permanence-export.service").read_text(), re.M)
        done = subprocess.run([self.path(command)], env=self.environment, cwd="/", stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=TIMEOUT)
        return done.returncode, done.stdout

    def run_job(self, name: str) -> tuple[int, str]:
        """Runs a line for cron, without the variables of the reader's shell. Returns its exit status and its log."""
        *_, user, command = self.path(f"/etc/cron.d/{name}").read_text().split(maxsplit=6)
        require(user == "root", f"the line of {name} must have five times and the user root")
        done = subprocess.run(["sh", "-c", command], env=self.environment, cwd=self.folder, stdout=subprocess.PIPE, text=True, timeout=TIMEOUT)
        return done.returncode, done.stdout

    def get(self, port: int, path: str, token: str | None = None) -> str:
        request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", headers={"Authorization": f"Bearer {token}"} if token else {})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=TIMEOUT) as response:
            return str(response.read().decode())

    def items(self, path: str, person: str) -> list[dict[str, Any]]:
        """The first page of a list, as this person sees it."""
        return list(json.loads(self.get(self.port, f"/v1/councils/derby/{path}", self.provider.user_token(person)))["items"])
