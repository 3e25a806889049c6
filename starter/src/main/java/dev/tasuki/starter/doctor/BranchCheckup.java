package dev.tasuki.starter.doctor;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.KeptRunbooks;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.RunbooksCheckup;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.starter.library.CheckedFiles;
import dev.tasuki.starter.library.SourceState;
import dev.tasuki.starter.library.git.RemoteBranch;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads the followed branch as a starter does, and says whether it would accept the commit. */
record BranchCheckup(
    TasukiConfiguration configuration, RemoteBranch remote, Secrets secrets, Locale language)
    implements Checkup {
  private static final int MOST_ERRORS = 20;

  @Override
  public String part() {
    return "runbooks";
  }

  @Override
  public List<Diagnosis> look() {
    RunbookFiles files;
    try {
      files = remote.readUnless(Optional.empty()).orElseThrow();
    } catch (RunbookException e) {
      return List.of(
          Diagnosis.degraded(
              part(), e.text().in(language), Text.of("branch.unreadable.fix").in(language)));
    }
    CheckedFiles checked = CheckedFiles.of(files, configuration);
    List<Problem> errors =
        checked.errorsInPlaceOf(() -> KeptRunbooks.library(configuration, secrets));
    String origin = files.origin().orElseThrow();
    List<Diagnosis> found = new ArrayList<>();
    if (errors.isEmpty()) {
      found.add(Diagnosis.good(part(), Text.of("branch.accepted", origin).in(language)));
      found.addAll(RunbooksCheckup.of(checked.library(), language));
      return List.copyOf(found);
    }
    String fix = Text.of("branch.refused.fix").in(language);
    found.add(
        Diagnosis.degraded(
            part(), Text.of("branch.refused.count", origin, errors.size()).in(language), fix));
    errors.stream()
        .limit(MOST_ERRORS)
        .map(error ->
            Diagnosis.degraded(
                part(),
                SourceState.Refusal.place(error) + ": " + error.text().oneLine().in(language),
                error.hintText().map(hint -> hint.in(language)).orElse(fix)))
        .forEach(found::add);
    return List.copyOf(found);
  }
}
