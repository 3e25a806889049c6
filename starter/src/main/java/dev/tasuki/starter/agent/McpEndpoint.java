package dev.tasuki.starter.agent;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.io.Resources;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.ErrorCategory;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.ExactNumbers;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.jackson2.DefaultJsonSchemaValidator;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpStatelessServerFeatures.SyncToolSpecification;
import io.modelcontextprotocol.server.McpStatelessServerHandler;
import io.modelcontextprotocol.spec.McpError;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCRequest;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCResponse;
import io.modelcontextprotocol.spec.McpStatelessServerTransport;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Passes one JSON-RPC message to the SDK's server, which checks it against {@code tools.json}. */
@Singleton
final class McpEndpoint {
  private static final Logger LOG = LoggerFactory.getLogger(McpEndpoint.class);
  private static final String AGENT = "agent";

  private final McpJsonMapper json =
      new JacksonMcpJsonMapper(ExactNumbers.mapper(new JsonFactory()).build());
  private final CompletableFuture<McpStatelessServerHandler> server = new CompletableFuture<>();
  private final Transport transport = new Transport();
  private final AgentTools tools;
  private final Audit audit;
  private final List<String> names;

  /** The contents of {@code tools.json}. */
  record Described(String version, String instructions, List<McpSchema.Tool> tools) {}

  McpEndpoint(AgentTools tools, Audit audit) throws IOException {
    this.tools = tools;
    this.audit = audit;
    String file =
        Resources.toString(
            Resources.getResource(McpEndpoint.class, "tools.json"), StandardCharsets.UTF_8);
    Described described = json.readValue(withSharedSchemas(file), Described.class);
    names = described.tools().stream().map(McpSchema.Tool::name).toList();
    var _ =
        McpServer.sync(transport)
            .serverInfo("tasuki", described.version())
            .instructions(described.instructions())
            .capabilities(McpSchema.ServerCapabilities.builder().tools(false).build())
            .jsonMapper(json)
            .jsonSchemaValidator(new DefaultJsonSchemaValidator())
            .validateToolInputs(true)
            .immediateExecution(true)
            .tools(
                described.tools().stream()
                    .map(tool -> new SyncToolSpecification(tool, this::call))
                    .toList())
            .build();
  }

  /**
   * A tool's output schema may be the name of one under {@code schemas}, which several tools share.
   */
  private static String withSharedSchemas(String file) throws IOException {
    ObjectNode described = (ObjectNode) new ObjectMapper().readTree(file);
    JsonNode shared = described.remove("schemas");
    for (JsonNode tool : described.path("tools")) {
      if (tool.path("outputSchema").isTextual()) {
        ((ObjectNode) tool)
            .set("outputSchema", shared.required(tool.path("outputSchema").asText()));
      }
    }
    return described.toString();
  }

  /**
   * Checks the header {@code MCP-Protocol-Version}. The refusal is no JSON-RPC error, because a
   * client of revision 2026-07-28 falls back to {@code initialize} only after another kind of
   * answer.
   *
   * @throws RunbookException {@code USAGE_WRONG}
   */
  void checkRevision(String revision) {
    if (!transport.protocolVersions().contains(revision)) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG,
          Text.of(
              "agent.revision",
              Bounded.line(revision, 40),
              String.join(", ", transport.protocolVersions())));
    }
  }

  /** Empty for a notification: no tool sends a request or can be cancelled. */
  Optional<String> answer(Person agent, String message) {
    try {
      return read(message) instanceof JSONRPCRequest request
          ? Optional.of(json.writeValueAsString(response(agent, request)))
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private McpSchema.JSONRPCMessage read(String message) {
    try {
      return McpSchema.deserializeJsonRpcMessage(json, message);
    } catch (IOException | RuntimeException e) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("agent.message"), e);
    }
  }

  private JSONRPCResponse response(Person agent, JSONRPCRequest request) {
    if (request.method().equals(McpSchema.METHOD_TOOLS_CALL)
        && request.params() instanceof Map<?, ?> given
        && given.get("name") instanceof String name
        && !names.contains(name)) {
      RunbookException why =
          new RunbookException(
              RunbookError.NOT_ALLOWED,
              Text.of("agent.tool", Bounded.line(name, 60), String.join(", ", names)));
      audit.refused("access", agent.name(), Bounded.line(name, 60), why);
      return JSONRPCResponse.result(request.id(), refusal(why));
    }
    try {
      return Objects.requireNonNull(
          server
              .join()
              .handleRequest(McpTransportContext.create(Map.of(AGENT, agent)), request)
              .block());
    } catch (McpError e) {
      return JSONRPCResponse.error(request.id(), e.getJsonRpcError());
    }
  }

  private CallToolResult call(McpTransportContext context, CallToolRequest request) {
    Map<String, Object> arguments = Objects.requireNonNullElse(request.arguments(), Map.of());
    try {
      Record answer =
          tools.call(
              (Person) context.get(AGENT),
              AgentTool.named(request.name()),
              new ToolInput(arguments));
      return CallToolResult.builder()
          .addTextContent(Json.write(answer))
          .structuredContent(Json.tree(answer))
          .build();
    } catch (RunbookException e) {
      if (e.error().category() == ErrorCategory.INTERNAL) {
        LOG.error("the tool {} failed", request.name(), e);
      }
      return refusal(e);
    } catch (RuntimeException e) {
      // The SDK would send the exception's own text.
      LOG.error("the tool {} failed", request.name(), e);
      return refusal(new RunbookException(RunbookError.INTERNAL_ERROR, Text.of("agent.failed")));
    }
  }

  private static CallToolResult refusal(RunbookException why) {
    CallToolResult.Builder result =
        CallToolResult.builder()
            .isError(true)
            .addTextContent(why.error().id() + ": " + why.getMessage());
    if (why.error() == RunbookError.PARAMETER_INVALID || why.error() == RunbookError.RUN_UNKNOWN) {
      result.addTextContent(Text.of("agent.guess").english());
    }
    return result.build();
  }

  /** The SDK's own transports need a servlet container. */
  private final class Transport implements McpStatelessServerTransport {
    @Override
    public void setMcpHandler(McpStatelessServerHandler handler) {
      server.complete(handler);
    }

    @Override
    public Mono<Void> closeGracefully() {
      return Mono.empty();
    }
  }
}
