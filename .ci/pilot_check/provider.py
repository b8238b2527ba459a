"""The stand-in for Entra ID. The browser's cookie `person` says who is signed in."""

import hashlib
import http.server
import json
import pathlib
import ssl
import time
import urllib.parse
import uuid

from .common import IDS, VALID_DAYS
from .keys import base64url, openssl

REFUSAL = "The provider refuses this request."

# The name and the app roles of each person of the page.
STAFF = {
    "WORKER_ID": ("Sam Birch", ["Permanence.SocialWorker"]),
    "SECOND_WORKER_ID": ("Max Elder", ["Permanence.SocialWorker"]),
    "MANAGER_ID": ("Jo Hazel", ["Permanence.TeamManager", "ChildrenInCare1"]),
    "OFFICER_ID": ("Lee Rush", ["Permanence.IndependentReviewingOfficer"]),
    "CHAIR_ID": ("Rowan Ashdown", ["Permanence.Chair"]),
    "MEMBER_ID": ("Toni Brook", ["Permanence.PanelMember"]),
    "ADMINISTRATOR_ID": ("Alex Reed", ["Permanence.PanelAdministrator"]),
    "HEAD_ID": ("Kim Alder", ["Permanence.HeadOfService"]),
}


class Provider(http.server.ThreadingHTTPServer):
    """Stands in for Entra ID: its keys, and the tokens of the staff and of the case system."""

    def __init__(self, tls: ssl.SSLContext, key: pathlib.Path) -> None:
        super().__init__(("127.0.0.1", 0), ProviderRequest)
        self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.key = key
        self.redirect_uris: list[str] = []
        # The request that each unused authorisation code answers.
        self.sign_ins: dict[str, dict[str, str]] = {}
        self.address = f"https://127.0.0.1:{self.server_port}"
        self.issuer = f"{self.address}/{IDS['TENANT_ID']}/v2.0"

    def token(self, person: str, roles: list[str], **more: str) -> str:
        """An access token with the claims of version 2.0."""
        now = int(time.time())
        claims = {"iss": self.issuer, "aud": IDS["API_CLIENT_ID"], "tid": IDS["TENANT_ID"], "ver": "2.0", "iat": now, "nbf": now}
        claims |= {"exp": now + VALID_DAYS * 86400, "oid": IDS[person], "sub": IDS[person], "roles": roles, **more}
        signed = ".".join(base64url(json.dumps(part).encode()) for part in [{"typ": "JWT", "alg": "RS256", "kid": "1"}, claims])
        return f"{signed}.{base64url(openssl('dgst', '-sha256', '-sign', self.key, given=signed.encode()))}"

    def user_token(self, person: str) -> str:
        return self.token(person, STAFF[person][1], scp="access", sub=f"pairwise-{person}")

    def sign_in(self, request: dict[str, str], person: str) -> str | None:
        """The address to which the browser returns with a code, or None if Entra ID would refuse the request."""
        wanted = {"client_id": IDS["FRONT_END_CLIENT_ID"], "response_type": "code", "code_challenge_method": "S256"}
        has_scopes = {"openid", "profile", f"api://{IDS['API_CLIENT_ID']}/access"} <= set(request.get("scope", "").split())
        if not (wanted.items() <= request.items() and has_scopes and request.get("redirect_uri") in self.redirect_uris):
            return None
        code = uuid.uuid4().hex
        self.sign_ins[code] = request | {"person": person}
        return f"{request['redirect_uri']}?{urllib.parse.urlencode({'code': code, 'state': request['state']})}"

    def redeem(self, form: dict[str, str]) -> dict[str, object] | None:
        """The tokens of the person who signed in, if the browser proves that it asked for the code."""
        request = self.sign_ins.pop(form.get("code", ""), {})
        challenge = base64url(hashlib.sha256(form.get("code_verifier", "").encode()).digest())
        if request.get("code_challenge") != challenge or request["redirect_uri"] != form.get("redirect_uri"):
            return None
        person = request["person"]
        identity = {"aud": IDS["FRONT_END_CLIENT_ID"], "name": STAFF[person][0]} | {name: request[name] for name in request.keys() & {"nonce"}}
        return {
            "token_type": "Bearer",
            "expires_in": 3600,
            "access_token": self.user_token(person),
            "id_token": self.token(person, [], **identity),
        }

    def answer(self, path: str, form: dict[str, str]) -> dict[str, object] | None:
        """The response to a request, or None if Entra ID would refuse it."""
        tenant = f"{self.address}/{IDS['TENANT_ID']}"
        system = {"client_id": IDS["SYNC_CLIENT_ID"], "client_secret": IDS["SYNC_SECRET"], "scope": f"api://{IDS['API_CLIENT_ID']}/.default"}
        match path:
            case "v2.0/.well-known/openid-configuration":
                return {
                    "issuer": self.issuer,
                    "jwks_uri": f"{tenant}/discovery/v2.0/keys",
                    "authorization_endpoint": f"{tenant}/oauth2/v2.0/authorize",
                    "token_endpoint": f"{tenant}/oauth2/v2.0/token",
                }
            case "discovery/v2.0/keys":
                modulus = bytes.fromhex(openssl("rsa", "-in", self.key, "-noout", "-modulus").decode().split("=")[1])
                return {"keys": [{"kty": "RSA", "use": "sig", "kid": "1", "n": base64url(modulus), "e": "AQAB"}]}
            case "oauth2/v2.0/token" if form.get("grant_type") == "authorization_code":
                return self.redeem(form)
            case "oauth2/v2.0/token" if form == system | {"grant_type": "client_credentials"}:
                return {"access_token": self.token("SYNC_CLIENT_ID", ["Permanence.CaseSystem"])}
        return None


class ProviderRequest(http.server.BaseHTTPRequestHandler):
    server: Provider

    def do_GET(self) -> None:
        path, _, query = self.path.removeprefix(f"/{IDS['TENANT_ID']}/").partition("?")
        form = dict(urllib.parse.parse_qsl(query or self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()))
        person = self.headers.get("Cookie", "").removeprefix("person=")
        if path == "oauth2/v2.0/authorize" and (address := self.server.sign_in(form, person)):
            self.send_response(302)
            self.send_header("Location", address)
            self.end_headers()
            return
        answer = self.server.answer(path, form)
        body = json.dumps(answer or {"error": "invalid_request", "error_description": REFUSAL}).encode()
        self.send_response(200 if answer else 400)
        self.send_header("Access-Control-Allow-Origin", "*")
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET

    def log_message(self, format: str, *args: object) -> None:
        pass
