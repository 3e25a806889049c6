package dev.tasuki.bundled;

import dev.tasuki.sdk.Json;
import java.util.stream.Stream;

/** Reads the fields that AWS leaves out of an answer when they are empty. */
final class AwsFields {

  private AwsFields() {}

  static String text(Json structure, String name) {
    Json field = structure.get(name);
    return field.isNull() ? "" : field.asString();
  }

  static Stream<Json> items(Json structure, String name) {
    Json field = structure.get(name);
    return field.isNull() ? Stream.empty() : field.asList().stream();
  }
}
