"""Runs the commands of ClientProcess with the Python client."""

import json
import logging
import os
import re
import sys
from concurrent.futures import ThreadPoolExecutor

from folkmoot import Folkmoot, FolkmootError


def value(fields):
    return json.dumps(fields["value"], ensure_ascii=False, separators=(",", ":"))


def unescape(word):
    return None if word == "<unset>" else re.sub(r"<([0-9a-f]{4})>", lambda code: chr(int(code[1], 16)), word)


def pairs(words):
    return dict(zip(words[::2], words[1::2]))


def works(key):
    store.put(key, key)
    return all(store.get(key).json["value"] == key for _ in range(10))


def fork(key):
    if (child := os.fork()) == 0:
        try:
            os._exit(0 if works(key) else 1)
        finally:
            os._exit(2)
    return child


logging.basicConfig(format="warning: %(message)s")
for line in sys.stdin:
    command, *words = map(unescape, line.rstrip("\n").split("\t"))
    try:
        if command == "connect":
            urls, keyspace, millis, keys, token, ca = words
            options = dict(token=token, ca=ca or None, timeout=int(millis) / 1000, idempotency_keys=keys == "true")
            store = Folkmoot(urls.split(","), keyspace, **options)
            print("connected")
        elif command == "get":
            found = store.get(words[0], {"consistency": "session"})
            print(value(found.json) if found else "missing")
        elif command == "copy":
            print(store.put(words[0], store.get(words[0]).json["value"]).status)
        elif command == "put":
            headers = {words[2]: words[3]} if len(words) > 2 else {}
            print(store.put(words[0], json.loads(words[1]), headers=headers).status)
        elif command == "delete":
            print("deleted" if store.delete(words[0]) else "missing")
        elif command == "increment":
            print(value(store.increment(words[0]).json))
        elif command == "call":
            answer = store.call(words[0], words[1], words[2], pairs(words[3:]))
            print(answer.status, len(answer.json.get("items", [])))
        elif command == "share":
            children = [fork(f"{words[0]}{number}") for number in range(4)]
            with ThreadPoolExecutor(4) as threads:
                results = list(threads.map(works, [f"{words[0]}{number}" for number in range(4, 8)]))
            print(sum(results) + sum(os.waitpid(child, 0)[1] == 0 for child in children))
        elif command == "watch":
            for event in store.watch(words[0], words[1] or None):
                if event.type == "delete":
                    break
                if event.type == "put":
                    print(f"{event.json['key']}={value(event.json)}")
            print("ended")
    except FolkmootError as error:
        print(error.answer.status, error.code, error.outcome)
    except (TypeError, ValueError) as error:
        print(error if "secret" in str(error) else "invalid")
