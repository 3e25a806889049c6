package dev.tasuki.incidents.text;

import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentView.Offer;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.model.SuspectedCause;
import dev.tasuki.incidents.text.IncidentText.Section;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the sections of an incident's status text, in the order that a responder who was just
 * paged needs them.
 */
record IncidentStatus(IncidentView view, Instant now, Wording words) {
  private static final int ENDED_RUNS = 5;

  IncidentText text() {
    return new IncidentText(
        headline(),
        List.of(
            state(),
            words.section("cause", words.ifAny("plain", view.fields().getOrDefault("cause", ""))),
            suspected(),
            handOver(),
            statusUpdates(),
            waiting(),
            runs(),
            words.section("duties", view.duties().stream().map(words::notification)),
            words.section("prevention", view.prevention().stream().map(words::actionItem)),
            closing(),
            words.section(
                "links",
                view.links().entrySet().stream()
                    .map(link -> link.getKey() + ": " + link.getValue()))));
  }

  String headline() {
    return words.headline(
        view.opening().drill(),
        words.text(
            "headline",
            view.id(),
            view.severity(),
            IncidentWords.phase(view.phase(), words.language()),
            view.opening().title()));
  }

  Section state() {
    IncidentOpening opening = view.opening();
    return words.section(
        "state",
        Wording.all(
            Stream.of(
                view.commander()
                    .map(
                        it ->
                            words.text(
                                view.unconfirmed() ? "commander.unconfirmed" : "commander",
                                it.by(),
                                it.at()))
                    .orElse(words.text("commander.none"))),
            words.ifAny("deputy", view.deputy()),
            view.calls().stream()
                .map(call -> words.text("calling", call.to(), call.since(), call.again())),
            Stream.of(
                words.text(
                    "detected",
                    view.detected(),
                    IncidentWords.name(view.openedBy(), view.runs(), words.language()))),
            view.severitySince().isAfter(view.opened())
                ? Stream.of(words.text("severity.since", view.severity(), view.severitySince()))
                : Stream.empty(),
            words.ifAny("service", opening.service()),
            words.ifAny("targets", String.join(", ", opening.targets())),
            words.ifAny("restricted", opening.restrictedTo()),
            view.closed().stream()
                .map(it -> Wording.with(words.text("closed", it.by(), it.at()), it.text()))));
  }

  Section suspected() {
    return words.section(
        "suspected",
        SuspectedCause.of(view, words.language()).stream()
            .map(
                it ->
                    words.text(
                        "suspected.line",
                        words.local(it.text()),
                        words.title(it.run()),
                        it.run().id())));
  }

  Section handOver() {
    return words.section("hand-over", view.handOver().stream().flatMap(this::offer));
  }

  private Stream<String> offer(Offer offer) {
    return Wording.all(
        Stream.of(words.text("hand-over." + offer.why(), offer.to(), offer.at())),
        words.ifAny("hand-over.situation", offer.situation()),
        words.ifAny("hand-over.hypothesis", offer.hypothesis()),
        words.ifAny("hand-over.next", offer.next()),
        offer.nextAt().stream().map(at -> words.text("hand-over.next-at", at)));
  }

  Section statusUpdates() {
    return words.section(
        "news",
        Wording.all(
            Stream.of(
                view.news()
                    .map(it -> words.text("news.last", it.text(), it.by(), it.at()))
                    .orElse(words.text("news.none"))),
            due("news.next", view.newsDue()),
            due("news.outside", view.outsideNewsDue())));
  }

  private Stream<String> due(String key, Optional<Instant> due) {
    return due.stream().map(at -> words.text(at.isBefore(now) ? key + ".overdue" : key, at));
  }

  Section waiting() {
    return words.section(
        "waiting",
        view.runs().stream()
            .flatMap(
                run ->
                    run.waits().stream()
                        .map(
                            asked ->
                                words.text(
                                    "waiting." + asked.kind(),
                                    words.title(run),
                                    run.titles().in(asked.prompt()),
                                    asked.who(),
                                    asked.since()))));
  }

  private Section runs() {
    List<IncidentRun> ended = view.runs().stream().filter(run -> !run.open()).toList();
    int earlier = Math.max(0, ended.size() - ENDED_RUNS);
    RepeatedSentences sentences = new RepeatedSentences();
    SuspectedCause.of(view, words.language()).forEach(it -> sentences.without(it.text()));
    return words.section(
        "runs",
        Wording.all(
            view.runs().stream().filter(IncidentRun::open).map(words::run),
            ended.stream().skip(earlier).map(run -> line(run, sentences)),
            earlier > 0 ? Stream.of(words.text("runs.earlier", earlier)) : Stream.empty()));
  }

  private String line(IncidentRun run, RepeatedSentences sentences) {
    boolean finds = run.onlyLooked() || run.handedOver() || Bookkeeping.is(run);
    return finds
        ? words.run(run, sentences.shortened(run.result().in(words.language()), words))
        : words.run(run);
  }

  /** Open runs and regulatory notifications have sections of their own. */
  Section closing() {
    return words.section(
        "closing",
        Wording.all(
            view.obstacles().stream()
                .filter(
                    it ->
                        !view.phase().active()
                            || it.cause() == IncidentView.Cause.DEBT
                            || it.cause() == IncidentView.Cause.LEFTOVER)
                .map(it -> IncidentWords.obstacle(it, view.runs()).in(words.language())),
            words.missing(view.missingFields()),
            view.signature().stream()
                .map(it -> words.text("signed", it.by(), it.at(), it.revision()))));
  }
}
