package seats

import java.util.Random
import java.util.function.BiFunction

data class Point(val xPos: Int, val eTag: String?, val URL: String = "none", var yPos: Long = 3) {
    val isOrigin get() = xPos == 0
}

data class Sample(
    val id: Long,
    val isOpen: Boolean,
    val price: Cents,
    val note: String? = "none",
    val tags: Set<String>,
    val prices: Map<String, Long>,
    val point: Point?,
    val seat: Seat?,
) {
    private var visits = 0

    fun visited() = apply { visits++ }

    override fun toString() = "$id $isOpen $price $note $tags $prices ${runCatching { prices.getValue("?") }.isSuccess} $point $seat $visits"
}

/** Generates values of Kotlin. Their `toString` shows all that JSON could lose. */
class KotlinSamples : BiFunction<Random, Boolean, Any> {
    override fun apply(random: Random, isSound: Boolean): Any {
        fun <T> oneOf(vararg choices: T) = choices[random.nextInt(choices.size)]
        fun text() = oneOf("", "a", "null", "größe😀")
        val sample =
            Sample(
                random.nextLong(),
                random.nextBoolean(),
                Cents(random.nextLong()),
                oneOf(null, text()),
                setOf(text()),
                List(random.nextInt(3)) { text() to oneOf(0L, 5L, random.nextLong()) }.toMap(),
                oneOf(null, Point(random.nextInt(), oneOf(null, text()), text(), random.nextLong())),
                oneOf(null, null, Sold, Held(Customer(text()))),
            )
        return when {
            isSound -> sample
            random.nextBoolean() -> sample.visited()
            else -> sample.copy(prices = sample.prices.withDefault { 0 })
        }
    }
}
