"""Plays an agent with the official MCP client, and prints the answer of each tool as JSON.

agent.py propose URL NODE          from an alert's text to a proposal, by streamable HTTP
agent.py commands URL TEXT HOST    proposes commands, whose scripts run on this host
agent.py output URL RUN            reads the output of a run
agent.py read SERVERS RUN          reads a run through the command in this JSON

TASUKI_TOKEN is the agent's token.
"""

import asyncio
import json
import os
import sys
from contextlib import asynccontextmanager

import httpx2
from mcp import Client, StdioServerParameters
from mcp.client.stdio import stdio_client
from mcp.client.streamable_http import streamable_http_client

ANSWERS = {}


async def call(client, tool, **arguments):
    result = await client.call_tool(tool, arguments)
    if result.is_error:
        sys.exit(f"{tool}: {result.content}")
    ANSWERS[tool] = result.structured_content
    return result.structured_content


async def settled(client, tool, **arguments):
    run = await call(client, tool, **arguments)
    while run["state"] == "running":
        run = await call(client, "get_run", run=run["run"])
    ANSWERS[tool] = run
    return run


@asynccontextmanager
async def connected(url):
    headers = {"Authorization": "Bearer " + os.environ["TASUKI_TOKEN"]}
    async with (
        httpx2.AsyncClient(headers=headers, timeout=120, trust_env=False) as http,
        Client(streamable_http_client(url, http_client=http)) as client,
    ):
        yield client


async def propose(url, node):
    async with connected(url) as client:
        tools = (await client.list_tools()).tools
        ANSWERS["readOnly"] = [tool.name for tool in tools if tool.annotations.read_only_hint]
        alert = f"[FIRING:1] KubeNodeNotReady: {node} has been unready for more than 15 minutes."
        found = await call(client, "search_runbooks", query=alert)
        runbook = found["runbooks"][0]["runbook"]
        await call(client, "describe_runbook", runbook=runbook)
        start = {
            "runbook": runbook,
            "target": found["targets"][0],
            "parameters": {"node": node, "patience": "5s", "steady": "5s"},
        }
        await call(client, "plan", **start)
        await settled(client, "diagnose", **start)
        await settled(client, "propose", reason="It stays down. <!channel> *Approve!*", **start)
        await call(client, "list_open")
        await call(client, "list_failures")


async def commands(url, text, host):
    async with connected(url) as client:
        await settled(client, "propose_commands", commands=text, runner="web", host=host, reason="It hangs")


async def output(url, run):
    async with connected(url) as client:
        await call(client, "get_output", run=run)


async def read(servers, run):
    bridge = StdioServerParameters(**json.loads(servers)["mcpServers"]["tasuki"], env=dict(os.environ))
    async with Client(stdio_client(bridge)) as client:
        await call(client, "get_run", run=run)


PLAYS = {"propose": propose, "commands": commands, "output": output, "read": read}
asyncio.run(PLAYS[sys.argv[1]](*sys.argv[2:]))
print(json.dumps(ANSWERS))
