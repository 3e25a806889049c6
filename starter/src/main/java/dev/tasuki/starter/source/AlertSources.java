package dev.tasuki.starter.source;

import dev.tasuki.configuration.AlertSettings;
import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** All sources: for {@code Falco} in {@link AlertSettings#SOURCE_TITLES}, {@link FalcoSource}. */
public final class AlertSources {
  private final Map<String, AlertSource> sources = new HashMap<>();

  public AlertSources() {
    for (String title : AlertSettings.SOURCE_TITLES) {
      sources.put(title.toLowerCase(Locale.ROOT), make(title + "Source"));
    }
  }

  /** The constructor of a source that carries other sources takes {@link #named}. */
  private AlertSource make(String name) {
    try {
      Constructor<?> only =
          Class.forName(AlertSources.class.getPackageName() + "." + name)
              .getDeclaredConstructors()[0];
      Function<String, AlertSource> others = this::named;
      return (AlertSource)
          (only.getParameterCount() == 0 ? only.newInstance() : only.newInstance(others));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(name + " cannot be made", e);
    }
  }

  public AlertSource named(String name) {
    return Objects.requireNonNull(sources.get(name), name);
  }
}
