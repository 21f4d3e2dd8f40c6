//! Applies a folder with sqlx: apply-sqlx URL FOLDER.
use sqlx::{migrate::Migrator, AnyConnection, Connection};
use std::{env, error::Error, path::Path};

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = env::args().collect();
    sqlx::any::install_default_drivers();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(async {
        let mut connection = AnyConnection::connect(&arguments[1]).await?;
        Migrator::new(Path::new(&arguments[2])).await?.run(&mut connection).await?;
        Ok(connection.close().await?)
    })
}
