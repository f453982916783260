package carts

import com.fasterxml.jackson.databind.annotation.JsonDeserialize
import java.util.Random
import java.util.function.BiFunction

final case class Offer(
    id: Long,
    coupon: Option[String] = Some("WELCOME"),
    @JsonDeserialize(contentAs = classOf[java.lang.Long]) cents: Option[Long] = Some(1L),
    price: BigDecimal,
    names: Map[String, String],
    skus: Seq[String],
    last: Option[Command]
) {
  private var visits = 0

  def visited(): Offer = {
    visits += 1
    this
  }

  override def toString: String =
    s"$id $coupon ${cents.map(_ + 1)} $price $names ${scala.util.Try(names("?")).isSuccess} ${skus.toList} $last $visits"
}

/** Generates values of Scala. Their `toString` shows all that JSON could lose. */
final class ScalaSamples extends BiFunction[Random, java.lang.Boolean, AnyRef] {
  override def apply(random: Random, isSound: java.lang.Boolean): AnyRef = {
    def oneOf[T](choices: T*): T = choices(random.nextInt(choices.size))
    def text() = oneOf("", "a", "null", "größe😀")
    val offer = Offer(
      random.nextLong(),
      oneOf(None, Some(text()), Some(text())),
      oneOf(None, Some(5L), Some(random.nextLong())),
      BigDecimal(random.nextLong(), random.nextInt(10)),
      Seq.fill(random.nextInt(3))(text() -> text()).toMap,
      Seq.fill(random.nextInt(3))(text()),
      oneOf(None, None, Some(CheckOut), Some(Add(text(), random.nextInt(), None)))
    )
    if (isSound) offer
    else if (random.nextBoolean()) offer.visited()
    else offer.copy(names = offer.names.withDefaultValue("none"))
  }
}
