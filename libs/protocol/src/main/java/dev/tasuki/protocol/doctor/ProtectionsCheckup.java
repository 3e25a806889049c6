package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.Protections;
import dev.tasuki.configuration.TasukiConfiguration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Reports missing {@link Protections}. The process stays ready, because its open runs go on. */
public record ProtectionsCheckup(TasukiConfiguration configuration, Locale language)
    implements Checkup {
  @Override
  public String part() {
    return "setup";
  }

  @Override
  public List<Diagnosis> look() {
    return Protections.missing(configuration, Instant.now()).stream()
        .map(what -> Diagnosis.degraded(part(), what.in(language), Protections.fix().in(language)))
        .toList();
  }
}
