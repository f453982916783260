"""Is the part of RoundTripsTest for Python. Its arguments are a URL, a prefix, a seed and a number of values."""

import datetime
import json
import random
import struct
import sys
from decimal import Decimal

from folkmoot import Folkmoot

url, prefix, seed, count = sys.argv[1:]
dice = random.Random(int(seed))
TEXTS = ["", "a", "null", "1", '"\\\n\0', "größe😀", "\ud800", "1234567890123456789"]


def sound(depth: int) -> object:
    size = range(dice.randrange(4))
    if depth > 0 and dice.random() < 0.7:
        items = [sound(depth - 1) for _ in size]
        return items if dice.random() < 0.5 else {dice.choice(TEXTS): item for item in items}
    double = struct.unpack("d", struct.pack("Q", dice.getrandbits(64) & ~(1 << 52)))[0]
    long_fraction = Decimal(f"{dice.getrandbits(70)}.{dice.getrandbits(30)}1")
    return dice.choice([None, True, dice.choice(TEXTS), dice.getrandbits(100), -0.0, double, long_fraction])


FLAWS = [{1: "a"}, {None: 1}, {1: "a", "1": "b"}, {"a"}, b"a", float("nan"), Decimal("0.1"), datetime.date.min]

with Folkmoot([url], timeout=120) as store:
    for number in range(int(count)):
        store.put(f"{prefix}/copy/{number}", store.get(f"{prefix}/original/{number}").json["value"])
        key = f"{prefix}/own/{number}/"
        is_sound = number % 3 != 0
        value = [sound(3), sound(0) if is_sound else FLAWS[number // 3 % len(FLAWS)]]
        try:
            store.put(key, value)
        except (TypeError, ValueError):
            assert not is_sound and store.get(key) is None, value
            continue
        transaction = json.dumps({"then": [{"get": {"key": key}}]})
        backs = [
            store.get(key).json,
            store.call("GET", "/v1/keyspaces/default/keys", query={"prefix": key}).json["items"][0],
            store.call("POST", "/v1/keyspaces/default/txn", transaction).json["results"][0]["get"],
            next(event for event in store.watch(key, "0") if event.type == "put").json,
        ]
        for back in backs:
            assert repr(back["value"]) == repr(value), (value, back)
