package dev.tasuki.diagnosis.errors;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Who is at fault for an error. */
public enum AtFault {
  /** The server that answered with it, by its state or a limit. */
  @JsonProperty("server")
  SERVER,
  /** The server, which has no connections left. */
  @JsonProperty("connections")
  CONNECTIONS,
  /** The client, whose request is wrong or not allowed. */
  @JsonProperty("caller")
  CALLER,
  @JsonProperty("credentials")
  CREDENTIALS,
  @JsonProperty("volume")
  VOLUME,
  @JsonProperty("certificate")
  CERTIFICATE,
  @JsonProperty("configuration")
  CONFIGURATION,
  /** The process that logs it. */
  @JsonProperty("program")
  PROGRAM,
  /** The way to a server. */
  @JsonProperty("network")
  NETWORK,
  /** The data of one request, as happens every day. */
  @JsonProperty("input")
  INPUT,
  /** Nobody. */
  @JsonProperty("normal")
  NORMAL
}
