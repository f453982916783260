-- Closed-loop requests for wrk, drawn from a file with one on each line: method, path and body.
-- Thread i speaks with node i modulo their number.

local ports, threads, requests = {}, {}, {}
for port in os.getenv('BENCH_PORTS'):gmatch('%d+') do ports[#ports + 1] = port end

function setup(thread)
  thread.addr = wrk.lookup('127.0.0.1', ports[#threads % #ports + 1])[1]
  thread:set('number', #threads)
  threads[#threads + 1] = thread
end

function init()
  math.randomseed(os.time() * 100 + number)
  sent = 0
  for line in io.lines(os.getenv('BENCH_REQUESTS')) do
    local method, path, body = line:match('(%S+) (%S+) ?(.*)')
    requests[#requests + 1] = wrk.format(method, path, nil, body ~= '' and body or nil)
  end
end

function request()
  sent = sent + 1
  return requests[math.random(#requests)]
end

function done(summary, latency)
  local least = math.huge
  for _, thread in ipairs(threads) do least = math.min(least, thread:get('sent')) end
  io.write(string.format('\n{"rate":%f,"failed":%d,"p50_ms":%f,"p99_ms":%f,"slowest":%f}\n',
    (summary.requests - summary.errors.status) / summary.duration * 1e6, summary.errors.status,
    latency:percentile(50) / 1000, latency:percentile(99) / 1000, least * #threads / summary.requests))
end
