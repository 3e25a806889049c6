package dev.tasuki.diagnosis.capacity;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import java.util.List;
import java.util.Locale;

/** Amounts of CPU in cores, and of memory in bytes. */
final class Amounts {
  static final List<String> RESOURCES = List.of("cpu", "memory");
  static final double GIB = 1024.0 * 1024 * 1024;

  private Amounts() {}

  static double of(JsonNode amounts, String resource) {
    return ApiFields.quantity(amounts.path(resource).asText());
  }

  static double allocatable(ApiObject node, String resource) {
    return of(node.at("/status/allocatable"), resource);
  }

  static boolean inBytes(String resource) {
    return resource.matches("memory|ephemeral-storage|hugepages-.*");
  }

  static String shown(double amount, String resource) {
    String number = String.format(Locale.ROOT, "%.1f", inBytes(resource) ? amount / GIB : amount);
    return number.replaceFirst("\\.0$", "") + (inBytes(resource) ? "Gi" : "");
  }

  /** Larger by at least one whole unit. */
  static long raised(double amount, int percent) {
    return (long) Math.max(Math.floor(amount) + 1, Math.ceil(amount * (100 + percent) / 100));
  }
}
