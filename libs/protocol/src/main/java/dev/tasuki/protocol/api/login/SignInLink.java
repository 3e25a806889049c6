package dev.tasuki.protocol.api.login;

import java.time.Instant;

/** {@code POST /api/v1/sign-in-links}: signs one browser in to the console, until it expires. */
public record SignInLink(String url, String person, Instant expires) {
  @Override
  public String toString() {
    return "SignInLink[" + person + "]";
  }
}
