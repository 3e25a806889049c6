package dev.tasuki.starter.library;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The titles of runbooks in the reader's language. Translating takes time, so they are kept. */
@Singleton
public final class RunbookTitles {
  private final Runbooks runbooks;
  private final Cache<StartableRunbook, Map<Locale, RunbookDefinition>> translated =
      CacheBuilder.newBuilder().weakKeys().build();

  RunbookTitles(Runbooks runbooks) {
    this.runbooks = runbooks;
  }

  /** The id itself where no such runbook is loaded. */
  public String of(String id, Locale language) {
    if (OneOff.is(id)) {
      return Text.of("one-off.title").in(language);
    }
    return (runbooks.loaded() ? runbooks.find(id) : Optional.<StartableRunbook>empty())
        .map(found -> definition(found, language).title())
        .orElse(id);
  }

  public RunbookDefinition definition(StartableRunbook runbook, Locale language) {
    return translated
        .asMap()
        .computeIfAbsent(runbook, _ -> new ConcurrentHashMap<>())
        .computeIfAbsent(
            language,
            _ ->
                runbook
                    .source()
                    .map(it -> it.definition(language.getLanguage()))
                    .orElseGet(runbook::definition));
  }
}
