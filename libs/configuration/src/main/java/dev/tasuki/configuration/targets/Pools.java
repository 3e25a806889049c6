package dev.tasuki.configuration.targets;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;

/** The names of worker pools. Each target is served by the workers of one pool. */
public final class Pools {
  /** The pool of places that name none. */
  public static final String DEFAULT = "default";

  public static final ValueForm<String> NAME =
      ValueForms.matching(
          Binder.KEBAB_CASE,
          Text.of("noun.name-of", Text.of("noun.pool")),
          Text.of("name.kebab-case.hint", "production"));

  private Pools() {}
}
