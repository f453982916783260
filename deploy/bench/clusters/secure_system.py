"""Folkmoot with TLS on both ports, and with tokens."""
import contextlib
import http.client
import os
import ssl

from clusters import systems


class Secure(systems.Folkmoot):
    """As `moot up --secure` starts it. It takes puts by wrk only."""

    name = "secure"
    scheme = "https"
    up_options = ("--no-faults", "--secure")
    trust = None

    def start(self):
        super().start()
        files = os.path.join(self.folder, "secure")
        self.trust = ssl.create_default_context(cafile=os.path.join(files, "ca.crt"))
        if self.get(0, "/status")[0] != 401:
            raise systems.NotStarted("the nodes ask for no token")
        with open(os.path.join(files, "admin.token"), encoding="utf-8") as token:
            self.authorization = "Bearer " + token.read().strip()

    def get(self, node, path, timeout=10.0):
        connection = http.client.HTTPSConnection("127.0.0.1", self.ports[node], timeout=timeout, context=self.trust)
        with contextlib.closing(connection):
            connection.request("GET", path, headers={"Authorization": self.authorization} if self.authorization else {})
            answer = connection.getresponse()
            return answer.status, answer.read()
