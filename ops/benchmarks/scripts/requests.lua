-- Makes wrk send one kind of request, and check every response. Used by apis.sh.
-- Arguments for Transit and KV: OPERATION and a word that no other run uses. The token is in VAULT_TOKEN.
-- For any other request: "replay", a file with its bytes, and optionally a pause in milliseconds.
-- Prints "result REQUESTS SECONDS P50 P99 ERRORS MAXIMUM", with latencies in microseconds.

local data = string.rep("QUJD", 10) .. "QUI=" -- 32 bytes
local secret = '{"data":{"password":"' .. data .. '"}}'
local operations = {
    encrypt = { path = "encrypt/bench-aes", body = '{"plaintext":"' .. data .. '"}', reply = '"ciphertext":"vault:v1:' },
    sign = { path = "sign/bench-p256", body = '{"input":"' .. data .. '"}', reply = '"signature":"vault:v1:' },
    create = { path = "keys/", body = '{"type":"ecdsa-p256"}', reply = '"latest_version":1', is_numbered = true },
    ["new-secret"] = { mount = "secret", path = "data/", body = secret, reply = '"version":1', is_numbered = true },
    -- As many names as connections. They soon have ten versions each, and from then on a write also destroys one.
    ["next-secret"] = { mount = "secret", path = "data/bench-", body = secret, reply = '"version":', names = 16 },
}

local threads, operation, prefix, fixed = {}
local sent = 0
wrong = 0 -- global, so that done() can read it

function setup(thread)
    table.insert(threads, thread)
end

function init(arguments)
    if arguments[1] == "replay" then
        operation = { reply = "{" }
        fixed = assert(io.open(arguments[2], "rb")):read("*a")
        if arguments[3] then delay = function() return tonumber(arguments[3]) end end
        return
    end
    operation = operations[arguments[1]]
    prefix = "/v1/" .. (operation.mount or "transit") .. "/" .. operation.path
    wrk.method = "POST"
    wrk.body = operation.body
    wrk.headers["X-Vault-Token"] = os.getenv("VAULT_TOKEN")
    if operation.is_numbered then
        prefix = prefix .. arguments[2] .. "-"
    elseif not operation.names then
        fixed = wrk.format(nil, prefix)
    end
end

-- Creating a key that exists succeeds without any work, so each name is new.
function request()
    sent = sent + 1
    return fixed or wrk.format(nil, prefix .. (operation.names and sent % operation.names or sent))
end

function response(status, _, body)
    if status ~= 200 or not body:find(operation.reply, 1, true) then
        wrong = wrong + 1
        if wrong == 1 then io.stderr:write("Unexpected response: ", status, " ", body or "", "\n") end
    end
end

function done(summary, latency)
    local errors = summary.errors.connect + summary.errors.read + summary.errors.write + summary.errors.timeout
    for _, thread in ipairs(threads) do errors = errors + thread:get("wrong") end
    print("result", summary.requests, summary.duration / 1e6, latency:percentile(50), latency:percentile(99), errors, latency.max)
end
