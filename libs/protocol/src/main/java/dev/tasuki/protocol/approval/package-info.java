/** What an approval request shows and binds: steps, facts, digests and the policy of its gate. */
@NullMarked
package dev.tasuki.protocol.approval;

import org.jspecify.annotations.NullMarked;
