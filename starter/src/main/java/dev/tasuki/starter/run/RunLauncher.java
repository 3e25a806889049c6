package dev.tasuki.starter.run;

import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.start.StartRules;
import dev.tasuki.protocol.telemetry.LogFields;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.starter.file.FileUploads;
import dev.tasuki.starter.run.listing.SearchableNamespace;
import dev.tasuki.workflows.history.PublicParts;
import dev.tasuki.workflows.run.RunAttributes;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunTags;
import io.temporal.client.WorkflowOptions;
import io.temporal.common.SearchAttributes;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Signs a start that has been allowed, and hands it to Temporal. */
public record RunLauncher(
    TemporalRuns temporal,
    SearchableNamespace namespace,
    StartRules rules,
    LostRuns lost,
    FileUploads uploads,
    RunLinks links,
    Signer signer,
    Clock clock,
    boolean announce,
    Locale language) {
  private static final Logger LOG = LoggerFactory.getLogger(RunLauncher.class);

  StartAnswer start(RunStart wanted) {
    RunStart start = lost.current(wanted);
    RunbookDefinition definition = start.runbook().definition();
    SortedMap<String, Object> parameters = start.runbook().parameters(start.parameters());
    PinnedRunbook pinned = start.runbook().pin();
    rules.checkProtected(pinned, start.mode());
    StartRecord record =
        new StartRecord(
            start.id(),
            pinned.digest(),
            parameters,
            start.target(),
            start.requester(),
            start.mode(),
            start.reason(),
            start.alert(),
            clock.instant().truncatedTo(ChronoUnit.MILLIS),
            start.runbook().origin(),
            start.occasion(),
            Optional.of(StartRecord.FORMAT));
    uploads.handOver(start);
    Signed<StartRecord> signed = signer.sign(record);
    TemporalRuns.Begun started =
        namespace.ask(found -> {
          Optional<RunTags> tags =
              SearchableNamespace.tags(found, definition, record, start.severity());
          SearchAttributes attributes =
              tags.map(of -> of.attributes(RunState.RUNNING))
                  .orElseGet(() -> RunAttributes.of(definition, record, start.severity()));
          WorkflowOptions options =
              RunOptions.of(definition, record, attributes, links.console(), language);
          RunInput input = new RunInput(signed, pinned, announce && !start.quiet(), tags);
          return PublicParts.showing(
              RunOptions.publicForms(definition.id(), options, links.console(), language),
              () -> temporal.start(definition.id(), options, input));
        });
    if (started.fresh()) {
      try (LogFields _ = LogFields.ofRun(start.id(), definition.id(), start.target())) {
        LOG.info("{} was started by {}", start.id(), start.accountable().name());
      }
    }
    return new StartAnswer(
        record.workflowId(),
        !started.fresh(),
        links.of(record.workflowId(), started.execution()),
        List.of());
  }
}
