package dev.tasuki.sandbox.controlplane;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * One change request, as the API server's audit log has it.
 *
 * @param id the audit id, which the answer carried too
 * @param userAgent of the client
 * @param resource with its subresource, such as {@code pods/eviction}
 * @param namespace empty for an object without
 * @param uri with its query
 * @param code status of the answer
 * @param body of the request; missing where it is secret
 */
public record AuditEvent(
    String id,
    String user,
    String userAgent,
    String verb,
    String resource,
    String namespace,
    String name,
    String uri,
    int code,
    JsonNode body) {
  static AuditEvent of(JsonNode event) {
    JsonNode object = event.path("objectRef");
    String subresource = object.path("subresource").asText();
    return new AuditEvent(
        event.path("auditID").asText(),
        event.at("/user/username").asText(),
        event.path("userAgent").asText(),
        event.path("verb").asText(),
        object.path("resource").asText() + (subresource.isEmpty() ? "" : "/" + subresource),
        object.path("namespace").asText(),
        object.path("name").asText(),
        event.path("requestURI").asText(),
        event.at("/responseStatus/code").asInt(),
        event.path("requestObject"));
  }
}
