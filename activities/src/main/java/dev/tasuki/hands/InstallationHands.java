package dev.tasuki.hands;

import dev.tasuki.activity.Hand;
import dev.tasuki.activity.HandList;
import dev.tasuki.aws.call.AwsCalls;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.Freeze;
import dev.tasuki.configuration.ProbeSettings;
import dev.tasuki.configuration.Secrets;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.knowledge.ChangeFreezeHand;
import dev.tasuki.knowledge.DescribeServiceHand;
import dev.tasuki.knowledge.MatchRunbooksHand;
import dev.tasuki.library.Library;
import dev.tasuki.mail.SendMailHand;
import dev.tasuki.outbound.Systems;
import dev.tasuki.people.Addressees;
import dev.tasuki.phone.CallPhoneHand;
import dev.tasuki.probe.DnsLookupHand;
import dev.tasuki.probe.HttpProbeHand;
import dev.tasuki.probe.InspectTlsHand;
import dev.tasuki.probe.ProbeHosts;
import dev.tasuki.probe.ProbeSecrets;
import dev.tasuki.probe.SqlProbeHand;
import dev.tasuki.probe.TcpProbeHand;
import dev.tasuki.record.Target;
import dev.tasuki.slack.IncidentRouting;
import dev.tasuki.slack.NotifyHand;
import dev.tasuki.slack.OpenChannelHand;
import dev.tasuki.slack.PostMessageHand;
import dev.tasuki.slack.SlackApi;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The hands that work from what an installation knows: its people, its runbooks and freezes, and
 * what it lets be probed.
 *
 * @param slack absent where Slack is not configured
 * @param channel id of the one that runs are announced in
 * @param routing gives the runs of an incident its channel instead
 */
public record InstallationHands(
    ProbeSettings probes,
    Secrets secrets,
    Addressees people,
    Supplier<Library> library,
    Supplier<List<Freeze>> freezes,
    Function<String, Target> places,
    Optional<SlackApi> slack,
    String channel,
    IncidentRouting routing) {
  /** Where nothing is configured. */
  public static final InstallationHands NONE =
      new InstallationHands(
          ProbeSettings.NONE,
          Secrets.of(Map.of()),
          Addressees.NOBODY,
          () -> Library.load(List.of(), StandardCatalogue.get()),
          List::of,
          _ -> Target.none(),
          Optional.empty(),
          "",
          IncidentRouting.NONE);

  /**
   * Those of a configuration.
   *
   * @param freezes those of tasuki.yml and those that people declared
   * @param places the cluster or account of a name; throws for an unknown one
   */
  public static InstallationHands of(
      TasukiConfiguration configuration,
      Secrets secrets,
      Supplier<List<Freeze>> freezes,
      Function<String, Target> places,
      Optional<SlackApi> slack,
      IncidentRouting routing) {
    return new InstallationHands(
        configuration.probes(),
        secrets,
        new Addressees(configuration.people(), configuration.language(), InstantSource.system()),
        () -> Library.load(configuration, StandardCatalogue.get()),
        freezes,
        places,
        slack,
        configuration.slack().map(TasukiConfiguration.Slack::channel).orElse(""),
        routing);
  }

  public HandList on(Systems systems, AwsCalls aws) {
    ProbeHosts hosts = new ProbeHosts(probes, systems.guard());
    ProbeSecrets logins = new ProbeSecrets(secrets, aws);
    List<Hand<?, ?>> hands =
        List.of(
            new CallPhoneHand(systems, aws, people),
            new ChangeFreezeHand(freezes, places, InstantSource.system()),
            new DescribeServiceHand(systems),
            new DnsLookupHand(probes),
            new HttpProbeHand(hosts, logins),
            new InspectTlsHand(hosts, InstantSource.system()),
            new MatchRunbooksHand(library, people.language()),
            new SendMailHand(systems, aws, people),
            new SqlProbeHand(hosts, logins),
            new TcpProbeHand(hosts));
    if (slack.isEmpty()) {
      return new HandList(hands, Set.of("people.notify", "slack.open-channel", "slack.post"));
    }
    PostMessageHand posting = new PostMessageHand(slack.get(), channel, routing);
    return new HandList(hands, Set.of())
        .with(
            List.of(
                posting,
                new NotifyHand(posting, people),
                new OpenChannelHand(slack.get(), people)));
  }
}
