/** Outside systems and the hosts of probes in tasuki.yml. */
@NullMarked
package dev.tasuki.configuration.systems;

import org.jspecify.annotations.NullMarked;
