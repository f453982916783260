package orders;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;

/** The pieces of one article. The id of the entity is its SKU. */
public final class Stock {
  public sealed interface Command {}

  /** Adds pieces, and sets the price of one. */
  public record Add(int count, long cents) implements Command {}

  public record Reserve(int count) implements Command {}

  public record Release(int count) implements Command {}

  public record Article(long available, long cents) {}

  public static final EntityType<Command, Article, Article> TYPE =
      EntityType.of(
              "stock",
              Command.class,
              Article.class,
              Article.class,
              new Article(0, 0),
              Stock::handle)
          .internal(Reserve.class, Release.class);

  /** Up to this price, the total of any order fits into a long. */
  private static final long MAX_CENTS = 1_000_000_000;

  private Stock() {}

  private static Effect<Article, Article> handle(
      EntityContext<Command> context, Article article, Command command) {
    return switch (command) {
      case Add(int count, long cents) ->
          count < 0 || cents < 1 || cents > MAX_CENTS
              ? Effect.reject("invalid", "A count is 0 or more, and a price 1 to 1000000000 cents")
              : change(article, count, cents);
      case Release(int count) -> change(article, count, article.cents());
      case Reserve(int count) ->
          count > article.available()
              ? Effect.reject("out_of_stock", "Too few pieces are left")
              : change(article, -count, article.cents());
    };
  }

  private static Effect<Article, Article> change(Article article, int count, long cents) {
    Article next = new Article(Math.addExact(article.available(), count), cents);
    return Effect.persist(next, next);
  }
}
