package dev.tasuki.activities.slack;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.SlackConfiguration;
import dev.tasuki.runs.start.Target;
import java.util.Iterator;
import java.util.Locale;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The channels that are told of one runbook on one target, in the order in which they are tried.
 */
public record RoutedChannels(TasukiConfiguration configuration, String runbook, Target target) {
  private static final Logger LOG = LoggerFactory.getLogger(RoutedChannels.class);

  /** Posts in the first channel that takes messages, in its language. */
  public <T> T post(BiFunction<String, Locale, T> post) {
    SlackConfiguration slack = configuration.slack().orElseThrow();
    Iterator<String> channels = slack.routing().of(runbook, target, slack.channel()).iterator();
    while (true) {
      String channel = channels.next();
      try {
        return post.apply(
            channel, slack.routing().language(channel).orElse(configuration.language()));
      } catch (SlackFailure e) {
        if (!e.channelUnusable() || !channels.hasNext()) {
          throw e;
        }
        LOG.warn("channel {} takes no messages ({}); the next one gets them", channel, e.word());
      }
    }
  }
}
