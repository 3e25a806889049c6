package dev.tasuki.starter.console;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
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
  public String of(String id, PageWords words) {
    return (runbooks.loaded() ? runbooks.find(id) : Optional.<StartableRunbook>empty())
        .map(found -> definition(found, words).title())
        .orElse(id);
  }

  public RunbookDefinition definition(StartableRunbook runbook, PageWords words) {
    return translated
        .asMap()
        .computeIfAbsent(runbook, _ -> new ConcurrentHashMap<>())
        .computeIfAbsent(
            words.language(),
            language ->
                runbook
                    .source()
                    .map(it -> it.definition(language.getLanguage()))
                    .orElseGet(runbook::definition));
  }
}
