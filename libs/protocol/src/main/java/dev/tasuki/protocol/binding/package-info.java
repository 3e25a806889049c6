/**
 * Says where the changes of each kind of action go, by tasuki.yml. Start at {@link
 * dev.tasuki.protocol.binding.ConfiguredDestinations}.
 */
@NullMarked
package dev.tasuki.protocol.binding;

import org.jspecify.annotations.NullMarked;
