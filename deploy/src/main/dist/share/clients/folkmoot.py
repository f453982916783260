"""This is a client of Folkmoot for Python 3.8 or newer. Copy the file into your project.

    with Folkmoot(["http://127.0.0.1:4001", "http://127.0.0.1:4002"]) as store:
        store.put("name", "Alice")
        print(store.get("name").json["value"])

One client is one session in one keyspace. Threads and forked processes may share it, but the session may forget one
of two calls that overlap.
"""

import contextlib
import decimal
import email.utils
import http.client
import itertools
import json
import logging
import os
import random
import re
import selectors
import socket
import ssl
import threading
import time
import uuid
from collections import namedtuple
from urllib.parse import parse_qs, quote, unquote, urlsplit

_ATTEMPT_SHARE = 0.4  # of the timeout, so that a silent node leaves time for the others
_SHORTEST_ATTEMPT = 0.1
_AVOID_SECONDS = 10  # The client does not follow a leader that has failed it within this time.
_SILENCE_SECONDS = 30  # A node sends each watch an event every 10 s.
_NETWORK_ERRORS = (OSError, http.client.HTTPException)
_JSON_ROUTE = re.compile(r"/(key|health|v1)/(?!multi|keyspaces/[^/?]+/export)")
_KEY_ROUTE = re.compile(r"(?:/key|/v1/keyspaces/[^/?]+(?:/streams/[^/?]+)?/keys)/([^/?]+)")
_TOKEN = re.compile(r'"[^"\\]*(?:\\.[^"\\]*)*"|[][{}]|[^][{}\s",:]+')
_STAMP_ERRORS = ("stamp_too_new", "stamp_too_old")
_WARNING = re.compile(r'299 - "([ !#-~]*)"')


class Answer(namedtuple("Answer", "status headers json")):
    """`text` is the body as the node has sent it, with all digits of its numbers."""

    text = ""


class Event(namedtuple("Event", "type id json")):
    """`text` is the data as the node has sent it."""

    text = ""


class FolkmootError(Exception):
    """A call has failed. If `outcome` is "unknown", its write may be applied, now or later."""

    def __init__(self, answer, outcome="not_applied"):
        super().__init__(answer.json.get("error", f"The status is {answer.status}"))
        self.answer = answer
        self.code = answer.json.get("code", "")
        self.outcome = outcome


class Folkmoot:
    """Sends each call to one node after the other, until one serves it or `timeout` seconds are over.

    `ca` names a PEM file. CRDT and quorum keyspaces need `idempotency_keys=False`.
    """

    def __init__(self, urls, keyspace="default", *, token=None, ca=None, timeout=5.0, idempotency_keys=True):
        if isinstance(urls, str) or not urls:
            raise ValueError("urls must be a list with at least one URL")
        token = token and token.lstrip("\ufeff")
        if token and not re.fullmatch(r"[!-~]+", token.strip()):
            raise ValueError("A token must have only visible ASCII characters")
        if ca and not any(url.startswith("https://") for url in urls):
            raise ValueError("A ca has no effect, since no URL begins with https://")
        tls = _trusting(ca)
        self._nodes = [_Node(url, tls) for url in urls]
        self._node = self._nodes[0]
        self._keyspace = "/v1/keyspaces/" + quote(keyspace, safe="")
        self._authorization = {"Authorization": "Bearer " + token.strip()} if token else {}
        self._timeout = timeout
        self._idempotency_keys = idempotency_keys
        self._stamp_offset = -1.0  # The clock may be a second ahead of the partition.
        self._warned, self._minute = set(), None
        self.session = None

    def get(self, key, query=None):
        """Returns None if the key does not exist."""
        return self._unless_missing("GET", key, query, None)

    def put(self, key, value, query=None, headers=None):
        return self.call("PUT", self._path(key), _json(value), query, headers)

    def delete(self, key, query=None, headers=None):
        """Returns None if the key did not exist."""
        return self._unless_missing("DELETE", key, query, headers)

    def increment(self, key, by=1, query=None, headers=None):
        return self.call("POST", self._path(key) + "/increment", _json({"by": by}), query, headers)

    def call(self, method, path, body=None, query=None, headers=None):
        """Sends any request about data. The body is JSON text. A parameter that is None is left out."""
        began = time.monotonic()
        waits = _Waits(began + self._timeout)
        method, target, body = method.upper(), _target(path, query), body.encode() if isinstance(body, str) else body
        if not isinstance(body, (bytes, type(None))):
            raise TypeError("A body must be JSON text")
        writes = method not in ("GET", "HEAD")
        headers = {**self._authorization, **dict(_header(*each) for each in (headers or {}).items())}
        if writes and self._idempotency_keys:
            headers.setdefault("Idempotency-Key", f"moot~{uuid.uuid4()}")
        stamps = writes and "Idempotency-Key" in headers and "X-Call-Stamp" not in headers
        if stamps:
            headers["X-Call-Stamp"] = self._stamp()
        if self.session:
            headers.setdefault("X-Session-Token", self.session)
        uncertain = False
        for failures in itertools.count():
            node = self._node
            end = min(waits.deadline, time.monotonic() + self._timeout * _ATTEMPT_SHARE)
            answer = node.attempt(method, target, body, headers, end, began if uncertain else None)
            code = answer.json.get("code")
            if code == "idempotency_key_forgotten":
                raise FolkmootError(answer, "unknown")
            if stamps and code in _STAMP_ERRORS:
                margin = 0.1 if code == "stamp_too_new" else 0
                self._stamp_offset = answer.json["logTime"] / 1000 - time.time() - margin
                # A partition knows a late attempt by its stamp, so a call that may be applied keeps it.
                if (uncertain and code == "stamp_too_old") or not self._pause(answer, failures, waits):
                    break
                if not uncertain:
                    headers["X-Call-Stamp"] = self._stamp()
                continue
            self._log_warnings(answer)
            if _is_about_another_key(method, target, answer):
                problem = node.invalid("is about another key: a proxy must pass the path on unchanged")
                raise FolkmootError(problem, "unknown" if writes else "not_applied")
            if "X-Session-Token" in answer.headers:
                self.session = answer.headers["X-Session-Token"]
            if code == "invalid_session_token":
                self.session = None
            if 200 <= answer.status < 300 or answer.status == 304:
                if writes:
                    self._follow(answer.headers.get("X-Leader-Id"))
                return answer
            if not _is_temporary(answer):
                # The log has judged the condition for all attempts. Other refusals are about this one only.
                uncertain &= code != "precondition_failed"
                break
            uncertain |= writes and answer.status not in (408, 429) and answer.json.get("outcome") != "not_applied"
            node.id, node.avoid_until = None, time.monotonic() + _AVOID_SECONDS
            self._node = self._after(node)
            if uncertain and "Idempotency-Key" not in headers:
                break
            if not self._pause(answer, failures, waits):
                answer = waits.longest
                break
        raise FolkmootError(answer, "unknown" if uncertain else "not_applied")

    def watch(self, prefix="", after=None):
        """Yields each change once and in order, and `progress` events between them.

        Once it has begun, it reconnects for as long as it takes. After the error `compacted`, scan the keys again.
        """
        node, failures, waits = self._node, 0, _Waits(time.monotonic() + self._timeout)
        while True:
            target, process = _target(f"{self._keyspace}/watch", {"prefix": prefix, "from": after}), os.getpid()
            try:
                with contextlib.closing(node.connect(self._timeout * _ATTEMPT_SHARE)) as connection:
                    sock = connection.sock
                    connection.request("GET", target, None, self._authorization)
                    with connection.getresponse() as response:
                        if response.status == 200 and _is_of_node(response):
                            sock.settimeout(_SILENCE_SECONDS)
                            for event in _events(response):
                                after, failures, waits.deadline = event.id or after, 0, float("inf")
                                if event.type == "compacted":
                                    raise FolkmootError(Answer(410, {}, event.json))
                                if event.type != "end":
                                    yield event
                                if process != os.getpid():  # The connection belongs to the parent.
                                    break
                            answer = node.no_answer("the stream has ended")
                        else:
                            answer = node.checked("GET", target, _read(response))
            except _NETWORK_ERRORS as cause:
                answer = node.no_answer(cause)
            if not _is_temporary(answer):
                raise FolkmootError(answer)
            if not self._pause(answer, failures, waits):
                raise FolkmootError(waits.longest)
            node, failures = self._after(node), failures + 1

    def close(self):
        for node in self._nodes:
            node.close()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def _stamp(self):
        return str(max(1, int((time.time() + self._stamp_offset) * 1_000_000)))

    def _log_warnings(self, answer):
        """Logs each sentence of a node once a minute, and at most ten of them."""
        for sentence in _WARNING.findall(answer.headers.get("Warning", "")):
            if self._minute != time.monotonic() // 60:
                self._warned, self._minute = set(), time.monotonic() // 60
            if sentence not in self._warned and len(self._warned) < 10:
                self._warned.add(sentence)
                logging.getLogger("folkmoot").warning("%s", sentence)

    def _path(self, key):
        if not isinstance(key, (str, bytes)):
            raise TypeError(f"A key must be text, not {key!r}")
        return f"{self._keyspace}/keys/{quote(key, safe='')}"

    def _unless_missing(self, method, key, query, headers):
        try:
            return self.call(method, self._path(key), None, query, headers)
        except FolkmootError as error:
            if error.code == "key_not_found":
                return None
            raise

    def _after(self, node):
        return self._nodes[(self._nodes.index(node) + 1) % len(self._nodes)]

    def _pause(self, answer, failures, waits):
        """Waits for the next attempt. Returns False at once if there is no time for one."""
        asked = max(0, _retry_after(answer))
        if answer.status >= 500 and len(self._nodes) > 1:  # A maintenance page speaks only for its URL.
            asked = min(asked, 1)
        seconds = asked + 0.02 * 2 ** min(failures, 5) * random.uniform(0.5, 1)
        waits.add(answer, time.monotonic() + seconds)
        if time.monotonic() + seconds + _SHORTEST_ATTEMPT > waits.deadline:
            return False
        time.sleep(seconds)
        return True

    def _follow(self, leader):
        """Changes to the leader, or else to a node that may turn out to be the leader."""
        if leader and leader != self._node.id:
            usable = [node for node in self._nodes if node.avoid_until <= time.monotonic()]
            self._node = next((node for wanted in (leader, None) for node in usable if node.id == wanted), self._node)


class _Waits:
    """Knows which failure has taken most of the time of a call. Its last attempt is short, and often meets another."""

    def __init__(self, deadline):
        self.deadline, self.longest = deadline, None
        self._counted, self._seconds = time.monotonic(), {}

    def add(self, answer, until):
        code, until = str(answer.json.get("code")), min(until, self.deadline)
        self._seconds[code] = self._seconds.get(code, 0) + until - self._counted
        self._counted = until
        if self._seconds[code] == max(self._seconds.values()):
            self.longest = answer


class _Node:
    """Keeps the idle connections to one URL, and the id of the node that answers there."""

    def __init__(self, url, tls):
        if not re.fullmatch(r"https?://[^/?#@\s]+/?", url):
            shown = re.sub(r"(?s)^(https?://)?.*@", r"\1***@", url)
            raise ValueError(f"A URL must be http://host:port or https://host:port, not {shown!r}")
        self._url, self._tls, self._idle = urlsplit(url), tls, []
        self.id, self.avoid_until = None, time.monotonic()

    def attempt(self, method, target, body, headers, end, first):
        """`first` is the time of the first attempt, if this one is to say its age."""
        outcome = "not_applied"
        try:
            if self.id is None:
                live = self._exchange(self._take(end), ("GET", "/health/live"), end)
                self.id = live.headers.get("X-Served-By", "")
            connection = self._take(end)
            if "timeout" not in parse_qs(target.partition("?")[2], keep_blank_values=True):
                # The node gives up a little earlier, so that its reason arrives.
                target = _target(target, {"timeout": min(30_000, max(1, int(900 * (end - time.monotonic()))))})
            if first is not None:
                given = headers.get("X-Attempt-Age", "")
                age = (int(given) if given.isdecimal() else 0) + 1 + int(1000 * (time.monotonic() - first))
                headers = {**headers, "X-Attempt-Age": str(age)}
            outcome = "unknown"
            return self.checked(method, target, self._exchange(connection, (method, target, body, headers), end))
        except _NETWORK_ERRORS as cause:
            return self.no_answer(cause, outcome)

    def checked(self, method, target, answer):
        """Replaces a page of a proxy that looks like a result."""
        is_result = answer.status < 400 or answer.status == 404
        has_body = method not in ("HEAD", "OPTIONS") and (method, answer.status) != ("GET", 304)
        lacks_object = has_body and _JSON_ROUTE.match(target) and not answer.json
        if is_result and (lacks_object or not _is_of_node(answer)):
            return self.invalid(f"with the status {answer.status} is not from a node: check the URL and its proxy")
        return answer

    def invalid(self, problem):
        return Answer(0, {}, {"error": f"The answer of {self._url.geturl()} {problem}", "code": "invalid_answer"})

    def no_answer(self, cause, outcome="not_applied"):
        error = f"{self._url.geturl()} does not answer: {cause}"
        return Answer(0, {}, {"error": error, "code": "no_answer", "outcome": outcome})

    def connect(self, timeout):
        if self._url.scheme == "https":
            connection = http.client.HTTPSConnection(self._url.netloc, timeout=timeout, context=self._tls)
        else:
            connection = http.client.HTTPConnection(self._url.netloc, timeout=timeout)
        connection.response_class = _FinalResponse
        connection.connect()
        return connection

    def close(self):
        with contextlib.suppress(IndexError):
            while True:
                self._idle.pop()[1].close()

    def _take(self, end):
        """Returns a connection that no other thread and no other process uses."""
        with contextlib.suppress(IndexError):
            while True:
                process, connection = self._idle.pop()
                if process == os.getpid() and _is_open(connection):
                    return connection
                connection.close()
        connection = self.connect(max(0.001, end - time.monotonic()))
        connection.sock.settimeout(None)
        return connection

    def _exchange(self, connection, request, end):
        # The timeout of a socket starts again with each byte, so a timer ends the exchange.
        timer = threading.Timer(end - time.monotonic(), _shut_down, [connection.sock])
        timer.start()
        try:
            # A node refuses a body that is too large before it has read it.
            with contextlib.suppress(BrokenPipeError, ConnectionResetError, ssl.SSLEOFError):
                connection.request(*request)
            answer = _read(connection.getresponse())
        except BaseException:
            connection.close()
            raise
        finally:
            timer.cancel()
            timer.join()
        self._idle.append((os.getpid(), connection))
        return answer


class _FinalResponse(http.client.HTTPResponse):
    """Skips all interim answers. Python skips only 100, and would give the final answer to the next request."""

    def begin(self):
        super().begin()
        while 102 <= self.status < 200:
            self.headers = None
            super().begin()


def _trusting(ca):
    try:
        return ssl.create_default_context(cafile=ca)
    except ssl.SSLError as error:
        raise ValueError(f"{ca} has no certificate in PEM: save it as UTF-8, with LF or CRLF") from error


def _is_open(connection):
    """An idle connection is readable only if the node has closed it."""
    if not connection.sock:
        return False
    with selectors.DefaultSelector() as selector:
        selector.register(connection.sock, selectors.EVENT_READ)
        return not selector.select(0)


def _json(value):
    """Only half a surrogate pair needs an escape, since UTF-8 has no bytes for it."""
    mark = f"number-{uuid.uuid4().hex}"  # The module json cannot write the digits of a Decimal as a number.
    text = json.dumps(
        value, ensure_ascii=False, allow_nan=False, separators=(",", ":"), default=lambda part: mark + _digits(part)
    )
    _require_text_keys(value)
    first, *others = text.split('"' + mark)
    return "".join([first, *(other.replace('"', "", 1) for other in others)]).encode(errors="backslashreplace")


def _digits(part: object) -> str:
    """Takes only a Decimal that comes back equal, as each does that the client has read."""
    if isinstance(part, decimal.Decimal) and part.is_finite() and _parse(str(part).encode()) == part:
        return str(part)
    raise TypeError(f"JSON would not give this {type(part).__name__} back: convert it to a str, a list, or a float if it may be rounded")


def _require_text_keys(value: object) -> None:
    """The key 1 would come back as "1"."""
    parts = [value]
    while parts:
        part = parts.pop()
        if isinstance(part, dict):
            if not all(isinstance(key, str) for key in part):
                raise TypeError("The keys of a dict must be text, since JSON has no others")
            parts.extend(part.values())
        elif isinstance(part, (list, tuple)):
            parts.extend(part)


def _target(path, query):
    """Keeps the escapes and the query that the path has, and adds the parameters that are set."""
    if not path.startswith("/"):
        raise ValueError("A path must begin with /")
    target = quote(path, safe="!$&'()*+,;=:@/?%")
    for name, value in (query or {}).items():
        if value is not None:
            target += ("&" if "?" in target else "?") + f"{quote(name, safe='')}={_parameter(value)}"
    return target


def _parameter(value):
    if isinstance(value, (list, tuple)):
        return ",".join(_parameter(each) for each in value)
    if isinstance(value, bool):
        return str(value).lower()
    if value is None or isinstance(value, (dict, set)):
        raise TypeError(f"A parameter must be text, a number or a list of them, not {value!r}")
    return quote(value if isinstance(value, (str, bytes)) else str(value), safe="")


def _header(name, value):
    """A missing value is refused: without its If-Match, a write would have no condition."""
    text = value.decode("latin-1") if isinstance(value, bytes) else str(value)
    if value is None or not re.fullmatch(r"[\t -~]*", text):
        raise ValueError(f"The header {name} must be one line of ASCII characters")
    return name.title(), text


def _shut_down(sock):
    with contextlib.suppress(OSError):
        socket.socket.shutdown(sock, socket.SHUT_RDWR)


def _whole(text):
    """Python refuses to make an int of more than 4300 digits, since that takes long."""
    try:
        return int(text)
    except ValueError:
        return decimal.Decimal(text)


def _fraction(text):
    """Returns a Decimal if a float would be written with other digits."""
    number = float(text)
    if repr(number) != text:
        with contextlib.suppress(decimal.InvalidOperation):  # The exponent has more than 18 digits.
            if decimal.Decimal(text) != decimal.Decimal(repr(number)):
                return decimal.Decimal(text)
    return number


def _parse(body):
    """Reads all that a node accepts, also if it is nested too deeply for the stack."""
    try:
        return json.loads(body, parse_int=_whole, parse_float=_fraction)
    except RecursionError:
        levels = [[]]
    for token in _TOKEN.findall(body.decode()):
        if token in ("[", "{"):
            levels.append([])
        elif token in ("]", "}") and len(levels) > 1:
            parts = levels.pop()
            levels[-1].append(parts if token == "]" else dict(zip(parts[::2], parts[1::2])))
        else:
            levels[-1].append(json.loads(token, parse_int=_whole, parse_float=_fraction))
    [value] = levels[0]
    return value


def _read(response):
    body = response.read()
    try:
        fields = _parse(body)
    except ValueError:  # The answer has no body, or comes from a proxy.
        fields = {}
    return _with_text(Answer(response.status, response.headers, fields if isinstance(fields, dict) else {}), body)


def _with_text(read, body):
    read.text = body.decode(errors="replace")
    return read


def _events(response):
    fields = {}
    for line in response:
        if line not in (b"\n", b"\r\n"):
            name, _, value = line.partition(b":")
            fields[name] = value.strip()
        elif b"data" in fields:
            event = Event(fields[b"event"].decode(), fields.get(b"id", b"").decode(), _parse(fields[b"data"]))
            yield _with_text(event, fields[b"data"])
            fields = {}


def _is_of_node(answer):
    return "X-Served-By" in answer.headers or "X-Served-By" in answer.headers.get("Access-Control-Expose-Headers", "")


def _has_body(method, answer):
    return 200 <= answer.status < 300 and method not in ("HEAD", "OPTIONS")


def _is_about_another_key(method, target, answer):
    """A plug-in need not name the key, but a proxy that resolves ".." may reach any other route."""
    route = _KEY_ROUTE.match(target)
    if not route:
        return False
    key = unquote(route[1])
    if "/" in key and answer.json.get("code") == "not_found":
        return True
    return answer.json["key"] != key if "key" in answer.json else _has_body(method, answer) and ".." in key.split("/")


def _retry_after(answer):
    """The header has seconds or a date."""
    asked = answer.headers.get("Retry-After", "")
    try:
        return int(asked) if asked.isdecimal() else email.utils.parsedate_to_datetime(asked).timestamp() - time.time()
    except (TypeError, ValueError):
        return 0


def _is_temporary(answer):
    return answer.status in (0, 408, 429) or answer.status >= 500
