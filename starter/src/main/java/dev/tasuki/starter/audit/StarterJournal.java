package dev.tasuki.starter.audit;

import dev.tasuki.journal.Journal;
import io.micronaut.context.annotation.Factory;
import jakarta.inject.Singleton;

/** The journal of a starter. */
@Factory
final class StarterJournal {
  @Singleton
  Journal journal() {
    return Journal.NONE;
  }
}
