-- wrk: with SUBJECTS set, registers a new schema under a new subject with that prefix in each request; otherwise reads the
-- ids 1 to 10,000 in turn. Prints "figure<TAB>name<TAB>value" lines at the end.
local prefix = os.getenv("SUBJECTS")
local count = 0

request = function()
  count = count + 1
  if not prefix then return wrk.format("GET", "/schemas/ids/" .. (count % 10000 + 1)) end
  local name = prefix .. count
  local schema = '{"type":"record","name":"' .. name .. '","fields":[{"name":"id","type":"long"},{"name":"text","type":"string"}]}'
  return wrk.format("POST", "/subjects/" .. name .. "/versions", {["Content-Type"] = "application/json"},
    '{"schema":"' .. schema:gsub('"', '\\"') .. '"}')
end

done = function(summary, latency, requests)
  local e = summary.errors
  io.write(string.format("figure\trequests_per_s\t%.2f\n", summary.requests / (summary.duration / 1e6)))
  io.write(string.format("figure\tp99_ms\t%.4f\n", latency:percentile(99) / 1000))
  io.write(string.format("figure\terrors\t%d\n", e.status + e.connect + e.read + e.write + e.timeout))
end
