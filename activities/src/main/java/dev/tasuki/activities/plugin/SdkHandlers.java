package dev.tasuki.activities.plugin;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.configuration.plugin.PluginSettings;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Read;
import java.util.TreeMap;

/** Makes action handlers of classes that are written against the SDK. */
public final class SdkHandlers {
  private SdkHandlers() {}

  /** Returns the handler of a shipped action, which has no settings or secrets. */
  public static ActionHandler<DeclaredInput, Object> of(
      DeclaredAction action, ClassLoader loader, ContextSources sources) {
    if (!(action.origin() instanceof ActionOrigin.Bundled(String className))) {
      throw new IllegalArgumentException(action.name() + " is not a shipped action");
    }
    return of(
        new SdkAction(
            ActionCode.load(action, className, loader),
            PluginSettings.NONE,
            new PluginSecrets(action.plugin(), new TreeMap<>(), sources.secrets()),
            sources));
  }

  @SuppressWarnings("unchecked") // SdkAction passes the input record that the class declares.
  static ActionHandler<DeclaredInput, Object> of(SdkAction action) {
    return action.declared().risk().changes()
        ? new SdkChangeHandler(action, (Change<Record, Record>) action.instance())
        : new SdkReadHandler(action, (Read<Record, Record>) action.instance());
  }
}
