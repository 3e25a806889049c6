package dev.tasuki.sdk.internal;

import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Read;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the input record of an action, also through generic base classes and interfaces. */
public final class ActionTypes {
  private ActionTypes() {}

  public static Class<? extends Record> input(Class<?> action) {
    Map<Type, Type> arguments = new HashMap<>();
    collect(action, arguments);
    Class<?> api = Change.class.isAssignableFrom(action) ? Change.class : Read.class;
    if (arguments.get(api.getTypeParameters()[0]) instanceof Class<?> input && input.isRecord()) {
      return input.asSubclass(Record.class);
    }
    throw new IllegalArgumentException(
        action.getName() + " must implement Read<I, O> or Change<I, O> with two records.");
  }

  private static void collect(@Nullable Type type, Map<Type, Type> arguments) {
    if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
      Type[] given = generic.getActualTypeArguments();
      for (int i = 0; i < given.length; i++) {
        arguments.put(raw.getTypeParameters()[i], arguments.getOrDefault(given[i], given[i]));
      }
      collect(raw, arguments);
    } else if (type instanceof Class<?> plain) {
      collect(plain.getGenericSuperclass(), arguments);
      for (Type implemented : plain.getGenericInterfaces()) {
        collect(implemented, arguments);
      }
    }
  }
}
