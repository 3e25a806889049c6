package dev.tasuki.activities.handler;

import com.fasterxml.jackson.databind.JavaType;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the contract of a handler by the types that the handler takes and gives. */
final class HandlerContracts {
  private static final Map<Class<?>, ActionContract<?, ?>> FOUND = new ConcurrentHashMap<>();

  private HandlerContracts() {}

  static ActionContract<?, ?> of(Class<?> handler) {
    return FOUND.computeIfAbsent(handler, HandlerContracts::find);
  }

  private static ActionContract<?, ?> find(Class<?> handler) {
    JavaType[] types = Json.mapper().constructType(handler).findTypeParameters(ActionHandler.class);
    List<ActionContract<?, ?>> fitting =
        StandardCatalogue.get().all().stream()
            .filter(one -> types[0].hasRawClass(one.input()) && types[1].hasRawClass(one.output()))
            .toList();
    if (fitting.size() != 1) {
      throw new IllegalStateException(
          "%d contracts have the input and output of %s; make its contract a public constant in the module catalogue, or override contract()"
              .formatted(fitting.size(), handler.getSimpleName()));
    }
    return fitting.getFirst();
  }
}
