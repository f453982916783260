/** Decides when the disk of a node hangs, whichever engine has called it. */
@Internal
package folkmoot.protocol.health;

import folkmoot.protocol.Internal;
